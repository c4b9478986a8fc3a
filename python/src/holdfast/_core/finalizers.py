# SPDX-License-Identifier: Apache-2.0
"""Keeps the program's finalizers away from the session threads. A finalizer may block, or call the client.

CPython collects garbage on whichever thread allocates, and only the whole process can turn that off. So during a
collection on a session thread, a list refers to all candidates, and none is garbage. A lane repeats that collection.

The hooks in `gc.callbacks` consist of built-in functions. Python code there would swallow a KeyboardInterrupt of the
main thread. It would also let other threads run while the list refers to a tuple that they have yet to resize.
"""

from __future__ import annotations

import contextvars
import gc
import itertools
import sys
import time
from functools import partial
from operator import attrgetter
from typing import Any

from holdfast._core import threads

_OLDEST = 2
_HEADROOM = 64
_REST_FACTOR = 20
_shield: contextvars.ContextVar[Shield] = contextvars.ContextVar("holdfast.shield")
_lane = threads.Lane("holdfast-gc")


class _Kept(list[object]):
    stop = property(list.clear)


class _Starter:
    shield = property(_shield.get)  # on other threads, the default: this object
    keep = None
    start = property(attrgetter("shield.keep"))


# The collector calls `hook(phase, info)`, so `getattr` reads the attribute "start" or "stop", if there is one.
_kept = _Kept()
_info: dict[str, dict[str, int]] = {}
_HOOKS: list[Any] = [partial(getattr, _kept), _info.__setitem__, partial(getattr, _Starter())]


def collect_early() -> None:
    """Lets a caller start a collection that is almost due. Else its request would start it on the session thread."""
    if 0 <= gc.get_threshold()[0] - gc.get_count()[0] < _HEADROOM:
        [_Kept() for _ in range(_HEADROOM)]


class Shield:
    """Protects one session thread."""

    def __init__(self) -> None:
        self.spent: list[object] = []
        """Functions that may have the last references to objects of the program."""
        self._owed = 0
        self._rest_until = 0.0

    def cover_this_thread(self) -> None:
        if hasattr(gc, "callbacks") and getattr(sys, "_is_gil_enabled", lambda: True)():
            _shield.set(self)
        self.tend()

    @property
    def keep(self) -> None:
        incremental = not gc.get_threshold()[2]  # the collector of Python 3.14.0 examines objects of any age
        generation = _OLDEST if incremental else _info["start"]["generation"]
        self._owed = max(self._owed, min(_OLDEST, generation + 1))
        kept = _kept
        kept += itertools.chain.from_iterable(map(gc.get_objects, range(generation + 1)))  # a call would yield the GIL

    def tend(self) -> None:
        """Passes the postponed work to the lane. Call it while no local variable refers to a spent function."""
        if _shield.get(None) and gc.callbacks[:2] + gc.callbacks[-1:] != _HOOKS:
            gc.callbacks[:] = [*_HOOKS[:2], *(each for each in gc.callbacks if each not in _HOOKS), _HOOKS[2]]
        if (self.spent or self._owed) and time.monotonic() >= self._rest_until and _lane.is_idle():
            _lane.post(self._finalize, len(self.spent))

    def _finalize(self, spent: int) -> None:
        del self.spent[:spent]
        generation, self._owed, start = self._owed, 0, time.thread_time()
        if generation and gc.isenabled():
            gc.collect(generation)
        self._rest_until = time.monotonic() + _REST_FACTOR * (time.thread_time() - start)
