# SPDX-License-Identifier: Apache-2.0
"""`python -m holdfast run program.py` runs an unchanged program with its managers on Holdfast."""

import argparse
import builtins
import os
import sys
import types


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m holdfast")
    summary = "Runs a program with its managers on the cluster in HOLDFAST_ENDPOINTS, or else on a private node."
    run = parser.add_subparsers(dest="command", required=True).add_parser("run", help=summary, description=summary)
    run.add_argument("--auto-release", action="store_true", help="release the locks of processes that have ended")
    run.add_argument("program", nargs=argparse.REMAINDER, help="a Python file and its arguments")
    options = parser.parse_args()
    if not options.program:
        run.error("name the Python file to run")
    path = os.path.abspath(options.program[0])
    try:
        with open(path, "rb") as file:
            source = file.read()
    except OSError as error:
        run.error(f"{path} cannot be read: {error.strerror}")
    from holdfast.managers._takeover import set_defaults  # replaces the standard managers

    set_defaults(options.auto_release)
    sys.argv = options.program
    if not (sys.flags.isolated or getattr(sys.flags, "safe_path", False)):
        sys.path[0] = os.path.dirname(os.path.realpath(path))
    # runpy would remove the module after its last line, while threads may still unpickle its classes.
    module = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(module).update(__file__=path, __builtins__=builtins)
    exec(compile(source, path, "exec"), vars(module))


if __name__ == "__main__":
    main()
