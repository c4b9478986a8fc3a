# SPDX-License-Identifier: Apache-2.0
"""Sockets and ends of pipes in pickles. The standard library's ticket for a descriptor is valid once.

The first reader gets a copy that the writer has kept for it. Later ones get the writer's own descriptor while that is
open: with a lasting copy, the other end would never read EOF.
"""

from __future__ import annotations

import contextlib
import importlib
import os
import socket
import weakref
from multiprocessing import connection, reduction
from typing import Any

TYPES = (connection.Connection, socket.socket) if os.name == "posix" else ()


def require_support() -> None:
    """Raises TypeError if a patch keeps `multiprocessing` from passing descriptors, so that no read could succeed."""
    if (library := socket.socket.__module__.partition(".")[0]) in ("gevent", "eventlet"):
        raise TypeError(f"A socket or the end of a Pipe cannot be stored under {library}. Let a child inherit it.")


def _sharer() -> Any:
    return importlib.import_module("multiprocessing.resource_sharer")._resource_sharer


class Ticket:
    """Takes the place of `DupFd`. The writer forgets it after the first read and the collection of its own object."""

    def __init__(self, item: Any) -> None:
        sharer, copies = _sharer(), [os.dup(item.fileno())]
        own = weakref.ref(item, lambda _: copies or sharer._cache.pop(self._id[1], None))

        def send(reader: Any, process: int) -> None:
            original: Any = own()
            if own() is not None:
                sharer._cache[self._id[1]] = send, close
            with contextlib.suppress(OSError, AttributeError):  # the reader reports a closed descriptor
                reduction.send_handle(reader, copies[0] if copies else original.fileno(), process)

        def close() -> None:
            if copies:
                os.close(copies.pop())

        self._id: tuple[Any, int] = sharer.register(send, close)

    def detach(self) -> int:
        try:
            with _sharer().get_connection(self._id) as writer:
                return int(reduction.recv_handle(writer))
        except (OSError, EOFError) as error:
            raise ConnectionRefusedError(
                "it has a socket or the end of a Pipe, whose writer has closed it, has ended, or is on another machine"
            ) from error


def reduce(item: Any) -> tuple[Any, ...]:
    """Returns the result of `__reduce__` for an object of the TYPES."""
    require_support()
    if isinstance(item, socket.socket):
        return vars(reduction)["_rebuild_socket"], (Ticket(item), item.family, item.type, item.proto)
    return vars(connection)["rebuild_connection"], (Ticket(item), item.readable, item.writable)
