# SPDX-License-Identifier: Apache-2.0
"""`python -m holdfast run program.py` runs an unchanged program with its managers on Holdfast."""

import argparse
import builtins
import os
import runpy
import sys
import types


def main() -> None:
    parser = argparse.ArgumentParser(prog="python -m holdfast")
    summary = "Runs a program with its managers on the cluster in HOLDFAST_ENDPOINTS, or else on a private node."
    run = parser.add_subparsers(dest="command", required=True).add_parser("run", help=summary, description=summary)
    run.add_argument("--auto-release", action="store_true", help="release the locks of processes that have ended")
    run.add_argument("--pipeline", action="store_true", help="do not wait for small puts, appends and adds")
    run.add_argument("--pickle", choices=["always"], help="store collections as pickles, which Java cannot read")
    run.add_argument("-m", dest="is_module", action="store_true", help="the program is a module, as for python -m")
    run.add_argument("program", nargs=argparse.REMAINDER, help="a Python file or a module, and its arguments")
    options = parser.parse_args()
    if not options.program:
        run.error("name the Python file to run, or a module with -m")
    from holdfast.managers._takeover import set_defaults  # replaces the standard managers

    set_defaults({name: getattr(options, name) for name in ("auto_release", "pipeline", "pickle")})
    sys.argv = options.program
    # The public functions of runpy remove the module after its last line, while threads may still unpickle its classes.
    module = sys.modules["__main__"] = types.ModuleType("__main__")
    vars(module).update(__builtins__=builtins)
    if options.is_module:
        vars(runpy)["_run_module_as_main"](options.program[0])  # the function behind `python -m`
        return
    path = module.__file__ = os.path.abspath(options.program[0])
    try:
        with open(path, "rb") as file:
            source = file.read()
    except OSError as error:
        run.error(f"{path} cannot be read: {error.strerror}")
    if not (sys.flags.isolated or getattr(sys.flags, "safe_path", False)):
        sys.path[0] = os.path.dirname(os.path.realpath(path))
    exec(compile(source, path, "exec"), vars(module))


if __name__ == "__main__":
    main()
