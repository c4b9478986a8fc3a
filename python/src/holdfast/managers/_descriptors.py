# SPDX-License-Identifier: Apache-2.0
"""Ends of pipes, and sockets, in stored values.

The pickle of one has a ticket that is valid once. So the writer keeps a copy, and sends a new pickle to each reader.
The value refers to a latch with the writer's address. The writer closes its copy after the cluster has reclaimed that.
"""

from __future__ import annotations

import contextlib
import multiprocessing
import os
import socket
from multiprocessing import connection
from typing import Any

from holdfast._core import pb, threads
from holdfast._core.link import Link
from holdfast.errors import DecodingError, ObjectDeletedError

TYPES = (connection.Connection, socket.socket)
KIND = pb.KIND_LATCH  # a manager has no other use for this kind


class Descriptors:
    """The copies that one process keeps for one manager. The system's limit of open files bounds them."""

    def __init__(self) -> None:
        self._copies: dict[int, Any] = {}
        self._key = os.urandom(32)
        self._listener = connection.Listener(backlog=128, authkey=self._key)
        self._closed = False
        place = [pb.Value(text=self._listener.address), pb.Value(binary=self._key)]
        self.parameters = pb.Parameters(latch={"count": 1}, attachment={"list": {"elements": place}})
        threads.start("holdfast-descriptors", self._serve)

    def keep(self, latch: int, item: Any) -> None:
        if isinstance(item, socket.socket):
            self._copies[latch] = item.dup()
        else:
            self._copies[latch] = connection.Connection(os.dup(item.fileno()), item.readable, item.writable)

    def sweep(self, link: Link) -> None:
        """Closes the copies to which no value refers."""
        calls = {latch: link.submit_query(pb.Query(inspect={"object": latch})) for latch in list(self._copies)}
        for latch, call in calls.items():
            try:
                call.result()
            except ObjectDeletedError:
                if copy := self._copies.pop(latch, None):
                    copy.close()

    def leave_to_parent(self) -> None:
        """Closes the descriptors of a forked child. Else no other end reads EOF, and readers wait for a dead parent."""
        self._forget()
        self._listener.close()  # only the creating process removes the file

    def _forget(self) -> None:
        copies, self._copies = self._copies, {}
        for copy in list(copies.values()):
            copy.close()

    def close(self) -> None:
        self._forget()
        self._closed = True
        with contextlib.suppress(OSError):
            connection.Client(self._listener.address).close()  # ends the `accept`

    def _serve(self) -> None:
        with self._listener:
            while not self._closed:
                with contextlib.suppress(OSError, EOFError, multiprocessing.ProcessError):
                    with self._listener.accept() as reader:
                        reader.send(self._copies.get(int.from_bytes(reader.recv_bytes(8), "big")))
                threads.stop_if_inherited()


def fetch(latch: pb.Inspection) -> Any:
    """Returns a new descriptor from the writer. Raises ObjectDeletedError if the value was replaced meanwhile."""
    if len(latch.parameters.attachment.list.elements) != 2:
        raise DecodingError(f"Object {latch.object} is a latch, which a manager lacks. Read it with holdfast.Client.")
    address, key = latch.parameters.attachment.list.elements
    try:
        with connection.Client(address.text, authkey=key.binary) as writer:
            writer.send_bytes(latch.object.to_bytes(8, "big"))
            found = writer.recv()
    except (OSError, EOFError) as error:
        raise ConnectionRefusedError(
            "The value has a socket or the end of a Pipe, and the process that stored it has ended or is on another "
            "machine. Store it from a process that outlives its readers."
        ) from error
    if found is None:
        raise ObjectDeletedError("The stored descriptor is closed.")
    return found
