# SPDX-License-Identifier: Apache-2.0
"""Decides whether a registered function always returns one stored object, which the cluster can then replace.

Only calls can prove that, but the standard manager makes none at its start, and `lambda: jobs.pop()` would lose a job.
So the bytecode, and then a trial in a forked child, try to disprove it first.
"""

from __future__ import annotations

import contextlib
import dis
import gc
import inspect
import itertools
import logging
import multiprocessing
import os
import re
import signal
import sys
import threading
from collections.abc import Callable, Collection
from typing import Any

_TRIAL_SECONDS = 10
_EFFECTS = re.compile(r"os\.(?!listdir|scandir|walk)|(socket|subprocess|shutil|sqlite3)\.|builtins\.input")
"""Audit events with an effect outside the process, which the trial must not repeat."""
_NEW_VALUES = ("LOAD_CONST", "LOAD_SMALL_INT", "BUILD_", "FORMAT_", "COMPARE_OP")


def _may_return_stored(function: Any) -> bool:
    """Returns false for a class, and for a function that needs arguments or returns only literals. Calls nothing."""
    try:
        inspect.signature(function).bind()
    except (TypeError, ValueError):
        return False
    if not (inspect.isfunction(function) or inspect.ismethod(function)):
        return not isinstance(function, type)
    return any(
        each.opname == "RETURN_VALUE" and (each.is_jump_target or not before.opname.startswith(_NEW_VALUES))
        for before, each in itertools.pairwise(dis.get_instructions(function))
    )


def stored_objects(functions: dict[str, Any], types: Collection[type]) -> dict[str, Any] | None:
    """Returns the object of one of the types that each function always returns; None if any has none."""

    def call() -> dict[str, Any] | None:
        found = {}
        try:
            for typeid, function in functions.items():
                found[typeid] = function()
                if type(found[typeid]) not in types or function() is not found[typeid]:
                    return None
        except Exception:  # it may need the initializer; otherwise its caller gets the error
            return None
        return found

    if not all(map(_may_return_stored, functions.values())):
        return None
    if not all(map(_only_reads, functions.values())) and (not hasattr(os, "fork") or _fails_trial(call, types)):
        return None
    return call()


def _only_reads(function: Any) -> bool:
    return inspect.isfunction(function) and not any(
        each.opname.startswith(("CALL", "STORE", "DELETE")) for each in dis.get_instructions(function)
    )


def _fails_trial(call: Callable[[], object], types: Collection[type]) -> bool:
    """Returns whether the call returns None in a child. A trial that cannot finish proves nothing."""
    is_alone = sum(not each.name.startswith("holdfast-") for each in threading.enumerate()) == 1
    reader, writer = multiprocessing.Pipe(duplex=False)

    def end(fails: bool) -> None:
        sys.setprofile(None)
        writer.send(fails)
        os._exit(0)

    with reader, writer:
        if not (child := os.fork()):
            try:
                _confine(end, call, types, is_alone)
                end(call() is None)
            finally:
                os._exit(0)
        try:
            writer.close()
            return bool(reader.poll(_TRIAL_SECONDS) and reader.recv())
        except EOFError:
            return False
        finally:
            with contextlib.suppress(OSError):  # the program may reap children itself
                if not os.waitpid(child, os.WNOHANG)[0]:
                    os.kill(child, signal.SIGKILL)
                    os.waitpid(child, 0)


def _confine(end: Callable[[bool], None], call: Any, types: Collection[type], is_alone: bool) -> None:
    """Makes the trial end before it waits or affects another process."""

    def on_audit(event: str, args: tuple[Any, ...]) -> None:
        if _EFFECTS.match(event) or (event == "open" and args[2] & (os.O_WRONLY | os.O_RDWR)):
            end(False)

    def on_call(frame: Any, event: str, callee: Any) -> None:
        if event == "c_call" and callee.__name__ in ("recv", "send", "sendall", "accept", "execute", "readline"):
            end(is_result(frame))
        if event != "call":
            return
        name, package, caller = frame.f_code.co_name, _package(frame), frame.f_back
        if name == "__init__":
            if "self" in frame.f_locals and type(frame.f_locals["self"]) not in types and is_result(caller):
                end(True)
        elif package in ("multiprocessing", "holdfast") and frame.f_globals is not globals():
            end(name.startswith(("get_nowait", "recv")) or name == "get" or is_result(caller))
        elif (package, name) == ("threading", "wait") and _package(caller) != package:
            end(is_alone or _package(caller) == "queue" or is_result(caller))
        elif package in ("gevent", "eventlet") and name in ("switch", "sleep"):
            end(False)

    def is_result(frame: Any) -> bool:
        """Returns whether the registered function returns the result of the frame's current call."""
        while frame and frame.f_code is not call.__code__:
            rest = (each.opname for each in dis.get_instructions(frame.f_code) if each.offset > frame.f_lasti)
            if next(rest, "") != "RETURN_VALUE":
                return False
            frame = frame.f_back
        return frame is not None

    gc.disable()  # finalizers belong to the parent
    logging.disable()
    sys.dont_write_bytecode = True
    for descriptor in 1, 2:
        os.dup2(os.open(os.devnull, os.O_WRONLY), descriptor)
    vars(sys)["_holdfast_streams"] = sys.stdout, sys.stderr  # their collection would flush the parent's buffers
    sys.stdout = sys.stderr = os.fdopen(1, "w")
    sys.addaudithook(on_audit)
    sys.setprofile(on_call)


def _package(frame: Any) -> str:
    return str(frame.f_globals.get("__name__")).partition(".")[0] if frame else ""
