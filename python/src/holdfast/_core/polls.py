# SPDX-License-Identifier: Apache-2.0
"""Waits for sockets, also on Windows and under eventlet, which lack `select.poll`."""

from __future__ import annotations

import importlib
import select
from typing import Any, Protocol

from holdfast._core import threads

READ: int = getattr(select, "POLLIN", 1)
WRITE: int = getattr(select, "POLLOUT", 4)


class Poll(Protocol):
    """The interface of `select.poll`. It may report a socket that is not ready."""

    def register(self, descriptor: int, events: int, /) -> None: ...
    def unregister(self, descriptor: int, /) -> None: ...
    def poll(self, milliseconds: float, /) -> list[tuple[int, int]]: ...


def new() -> Poll:
    if library := threads.green():
        return _Portable(importlib.import_module("gevent.select" if library == "gevent" else "eventlet.green.select"))
    return select.poll() if hasattr(select, "poll") else _Portable(select)


class _Portable:
    def __init__(self, module: Any) -> None:
        self._module = module
        self._wanted: dict[int, int] = {}

    def register(self, descriptor: int, events: int, /) -> None:
        self._wanted[descriptor] = events

    def unregister(self, descriptor: int, /) -> None:
        del self._wanted[descriptor]

    def poll(self, milliseconds: float, /) -> list[tuple[int, int]]:
        try:
            if hasattr(self._module, "poll"):  # gevent's `select` refuses descriptors above 1023
                poll: Poll = self._module.poll()
                for each in self._wanted.items():
                    poll.register(*each)
                return poll.poll(milliseconds)
            writers = [each for each, events in self._wanted.items() if events & WRITE]
            # Windows reports a failed `connect` only in the third list.
            readable, writable, failed = self._module.select(list(self._wanted), writers, writers, milliseconds / 1000)
            return list((dict.fromkeys(writable + failed, WRITE) | dict.fromkeys(readable, READ)).items())
        finally:
            threads.stop_if_inherited()
