# SPDX-License-Identifier: Apache-2.0
"""The library's threads. The patch of gevent or eventlet, before or after this import, turns them into greenlets."""

from __future__ import annotations

import _thread
import contextvars
import logging
import os
import sys
import threading
import time
import types
from collections import deque
from collections.abc import Callable
from typing import Any

_LANE_CALLS = 1_000
_local = threading.local()
_greenlets: dict[object, int] = {}  # each with the process that has started it


def green() -> str:
    """Returns "gevent" or "eventlet" if that library has patched the threads, and else an empty string."""
    if type(_thread.get_ident) is types.BuiltinFunctionType:
        return ""
    library = _thread.get_ident.__module__.partition(".")[0]
    return library if library in ("gevent", "eventlet") else ""


def _greenlet() -> Any:
    return sys.modules["greenlet"].getcurrent()


def own() -> dict[str, Any]:
    """Returns the variables of this thread or greenlet. All greenlets share a `local` that is older than the patch."""
    if green() and (current := _greenlet()).parent is not None:
        variables: dict[str, Any] = vars(current).setdefault("_holdfast", {})
        return variables
    return _local.__dict__


def after_fork(function: Callable[[], object]) -> None:
    """Runs a function in each forked child, if this platform can fork."""
    if hasattr(os, "register_at_fork"):
        os.register_at_fork(after_in_child=function)


def start(name: str, function: Callable[[], object]) -> threading.Thread:
    """Starts a daemon thread that does not continue in a forked child. See `stop_if_inherited`."""
    process = os.getpid()

    def run() -> None:
        if (current := _greenlet() if green() else None) is not None:
            _greenlets[current] = process
        try:
            stop_if_inherited()
            contextvars.Context().run(function)
        finally:
            stop_if_inherited()  # `threading` has forgotten this thread, and would fail at its end
            _greenlets.pop(current, None)

    def host() -> None:
        thread.start()
        thread.join()

    thread = threading.Thread(target=run, name=name, daemon=True)
    if green() == "gevent" and not sys.modules["gevent"].get_hub().main_hub:
        # A greenlet on a thread of gevent's pool would stop whenever that thread is idle.
        sys.modules["gevent.monkey"].get_original("_thread", "start_new_thread")(host, ())
        wait_until(lambda: thread.ident, None)
    else:
        thread.start()
    return thread


def join(thread: threading.Thread, seconds: float) -> None:
    """Waits for the end of another thread. A patched `join` fails for one that belongs to another hub."""
    if thread.ident == threading.get_ident():
        return
    if green():
        wait_until(lambda: thread not in threading.enumerate() or not thread.is_alive(), seconds)
    else:
        thread.join(seconds)


def stop_if_inherited() -> None:
    """Never returns to a thread of `start` in a forked child. Unlike a real thread, a greenlet survives a fork.

    An exception would run `finally` blocks and listeners, which would act for the parent.
    """
    while _greenlets and _greenlets.get(current := _greenlet(), 0) not in (0, os.getpid()):
        current.parent.switch()


def sleep(seconds: float) -> None:
    """Sleeps, and lets other greenlets run even if the patch has left `time` out."""
    sys.modules[green() or "time"].sleep(seconds)
    stop_if_inherited()


def wait_until(condition: Callable[[], object], seconds: float | None) -> None:
    """Polls a condition. Unlike a patched lock, this works between all kinds of threads."""
    deadline, pause = time.monotonic() + (float("inf") if seconds is None else seconds), 0.0005
    while not condition() and (left := deadline - time.monotonic()) > 0:
        sleep(min(left, pause := min(0.02, pause * 1.5)))


class Lane:
    """Runs code of the program in order, on a thread that exists while there is work. Thread-safe without a mutex.

    It keeps the newest 1,000 waiting calls. A forked child does not run those of its parent.
    """

    def __init__(self, name: str) -> None:
        self._name = name
        self._by_process: dict[int, tuple[deque[tuple[Any, Any]], dict[str, object]]] = {}

    def _state(self) -> tuple[deque[tuple[Any, Any]], dict[str, object]]:
        """Returns the waiting calls, and a dict whose `setdefault` elects the thread that runs them."""
        return self._by_process.setdefault(os.getpid(), (deque(maxlen=_LANE_CALLS), {}))

    def post(self, function: Callable[..., object], *arguments: object) -> None:
        calls, running = self._state()
        calls.append((function, arguments))
        try:
            # `Thread.start` waits for the new thread, where a finalizer may already be waiting for this one.
            if not running and running.setdefault("starter", ticket := object()) is ticket:
                _thread.start_new_thread(self._start, ())
        except BaseException as error:
            running.pop("starter", None)
            if not isinstance(error, RuntimeError):  # no thread can start, as at exit; `flush` runs the call
                raise

    def _start(self) -> None:
        try:
            start(self._name, self._run)
        except RuntimeError:
            self._run()

    def is_idle(self) -> bool:
        return not any(self._state())

    def flush(self, deadline: float) -> None:
        """Blocks until the posted calls have run, or until a time of `time.monotonic`."""
        calls, running = self._state()
        if calls and not running:
            self._start()
        if running.get("thread") is not own():
            wait_until(self.is_idle, deadline - time.monotonic())

    def _run(self) -> None:
        calls, running = self._state()
        running.pop("starter", None)
        while calls and running.setdefault("thread", own()) is own():
            try:
                while calls:
                    self._call(*calls.popleft())
                    stop_if_inherited()
            finally:
                running.clear()

    def _call(self, function: Callable[..., object], arguments: tuple[object, ...]) -> None:
        try:
            function(*arguments)
        except (Exception, SystemExit):
            logging.getLogger("holdfast").exception("listener failed listener=%r", function)
