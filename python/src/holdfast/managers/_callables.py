# SPDX-License-Identifier: Apache-2.0
"""Decides whether a registered function always returns one stored object, which the cluster can then replace.

Only calls can prove that, but the standard manager makes none at its start, and `lambda: jobs.pop()` would lose a job.
So the bytecode, and then a trial in a forked child, try to disprove it first. In doubt, the start makes the calls.
"""

from __future__ import annotations

import contextlib
import functools
import gc
import logging
import multiprocessing
import os
import re
import signal
import sys
import threading
from collections.abc import Callable, Collection
from typing import Any

from holdfast._core import threads
from holdfast.managers import _bytecode

_TRIAL_SECONDS = 10
_EFFECTS = re.compile(r"os\.(?!listdir|scandir|walk)|(socket|subprocess|shutil|sqlite3)\.|builtins\.input")
"""Audit events with an effect outside the process, which the trial must not repeat."""
_IDLE_THREADS = ("holdfast-session", "holdfast-anchor", "holdfast-gc")
"""Threads that end no wait of the program."""


def stored_objects(functions: dict[str, Any], types: Collection[type]) -> dict[str, Any] | None:
    """Returns the object of one of the types that each function always returns; None if any has none."""
    rest, found = list(functions.values()), []
    if not all(map(_bytecode.may_return_stored, rest)):
        return None
    while rest:
        if not (allowed := len(rest) if all(map(_bytecode.only_reads, rest)) else _trial(rest, types)):
            return None
        for _ in range(allowed):
            found.append(_stored(rest.pop(0), types))
            if type(found[-1]) not in types:
                return None
    return dict(zip(functions, found, strict=True))


def _stored(function: Any, types: Collection[type]) -> Any:
    """Returns the object of two calls; None if the first has no result, and False if they have other results."""
    first = None
    try:
        if type(first := function()) in types and function() is first:
            return first
    except Exception:
        pass  # it may need the initializer; otherwise its caller gets the error
    return None if first is None else False


def _trial(functions: list[Any], types: Collection[type]) -> int:
    """Returns 0 if a child disproves a function. Otherwise returns the number of functions that it has begun."""
    if not hasattr(os, "fork"):
        return 0
    is_alone = not threads.green() and sum(each.name not in _IDLE_THREADS for each in threading.enumerate()) == 1
    reader, writer = multiprocessing.Pipe(duplex=False)

    def end(disproved: bool) -> None:
        sys.setprofile(None)
        if disproved:
            writer.send(0)
        os._exit(0)

    with reader, writer:
        if not (child := os.fork()):
            try:
                _confine(end)
                for begun, function in enumerate(functions, 1):
                    writer.send(begun)
                    sys.setprofile(profiler := _Profiler(end, types, is_alone))
                    found = _stored(function, types)
                    sys.setprofile(None)
                    if type(found) not in types:
                        end(found is False or not profiler.needs_parent)
            finally:
                os._exit(0)
        begun = 1
        try:
            writer.close()
            with contextlib.suppress(EOFError):
                while reader.poll(_TRIAL_SECONDS):
                    begun = reader.recv()
            return begun
        finally:
            with contextlib.suppress(OSError):  # the program may reap children itself
                if not os.waitpid(child, os.WNOHANG)[0]:
                    os.kill(child, signal.SIGKILL)
                    os.waitpid(child, 0)


class _Profiler:
    """Ends the trial before it waits for the parent, or takes anything from another process."""

    def __init__(self, end: Callable[[bool], None], types: Collection[type], is_alone: bool) -> None:
        self._end, self._types, self._is_alone = end, types, is_alone
        self.needs_parent = False
        """Whether the function may fail only because the child has another id, or lacks threads."""

    def __call__(self, frame: Any, event: str, callee: Any) -> None:
        if event == "c_call":
            name = callee.__name__
            takes = name in ("recv", "accept") or callee.__qualname__ == "SimpleQueue.get"
            if takes or name in ("send", "sendall", "execute", "readline"):
                self._end(_is_result(frame, takes))
            self.needs_parent |= name == "getpid" or (name in ("sleep", "acquire") and not self._is_alone)
        elif event == "call" and frame.f_globals is not globals():
            self._on_call(frame, frame.f_code.co_name, _package(frame), frame.f_back)

    def _on_call(self, frame: Any, name: str, package: str, caller: Any) -> None:
        if name == "__init__":
            if "self" in frame.f_locals and type(frame.f_locals["self"]) not in self._types and _is_result(caller):
                self._end(True)
        elif package in ("multiprocessing", "holdfast"):
            self._end(_is_result(caller, takes=name.startswith(("get_nowait", "recv")) or name == "get"))
        elif package in ("gevent", "eventlet") and name in ("switch", "sleep"):
            self._end(False)
        elif package == "threading" and name in ("join", "is_alive"):
            self.needs_parent = True
        elif frame.f_code is threading.Condition.wait.__code__ and threading.active_count() == 1:
            never_ends = self._is_alone and frame.f_locals["timeout"] is None
            takes = _package(caller) == "queue"
            while _package(caller) in ("threading", "queue"):
                caller = caller.f_back
            self._end(never_ends or _is_result(caller, takes))


def _is_result(frame: Any, takes: bool = False) -> bool:
    """Returns whether the registered function returns the result of the frame's current call.

    If that call `takes` an item, a value that is computed from the item also counts.
    """
    frames = []
    while frame and frame.f_code is not _stored.__code__:
        frames.append(frame)
        frame = frame.f_back
    if frame is None or not all(
        _bytecode.returns_its_call(each) or (takes and not _bytecode.has_other_result(each)) for each in frames
    ):
        return False
    cache = type(functools.cache(print))  # it has no frame
    cached = [getattr(each.__wrapped__, "__code__", None) for each in gc.get_objects() if type(each) is cache]
    return not any(each.f_code in cached for each in frames)


def _confine(end: Callable[[bool], None]) -> None:
    """Hides the output of the trial, and makes it end before it affects another process."""

    def on_audit(event: str, args: tuple[Any, ...]) -> None:
        if _EFFECTS.match(event) or (event == "open" and args[2] & (os.O_WRONLY | os.O_RDWR)):
            end(False)

    gc.disable()  # finalizers belong to the parent
    logging.disable()
    sys.dont_write_bytecode = True
    for descriptor in 1, 2:
        os.dup2(os.open(os.devnull, os.O_WRONLY), descriptor)
    vars(sys)["_holdfast_streams"] = sys.stdout, sys.stderr  # their collection would flush the parent's buffers
    sys.stdout = sys.stderr = os.fdopen(1, "w")
    sys.addaudithook(on_audit)


def _package(frame: Any) -> str:
    return str(frame.f_globals.get("__name__")).partition(".")[0] if frame else ""
