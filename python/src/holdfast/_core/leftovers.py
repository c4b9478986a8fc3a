# SPDX-License-Identifier: Apache-2.0
"""Items that an interrupted `get` has taken. They return to their positions from cluster version 9 on."""

from __future__ import annotations

import contextlib
from collections import deque
from collections.abc import Callable, Sequence

from holdfast._core import pb
from holdfast._core.call import Call, log
from holdfast._core.session import Session
from holdfast.errors import ClientClosedError, HoldfastError, ObjectDeletedError, SessionLostError

Returned = Callable[[Session, list[pb.Value]], object]
_RESTORING_VERSION = 9


class Leftovers:
    """Keeps the items that a queue refuses for the next `get` of this process. Thread-safe without a mutex.

    A `get` takes them before any new item, so there are at most those of the calls that were in progress together.
    """

    def __init__(self) -> None:
        self._kept: dict[int, deque[pb.Value]] = {}
        self._pending: dict[Call, int] = {}
        self._abandoned: dict[Call, int] = {}

    def abandon(self, queue: int, call: Call) -> None:
        """Abandons a get. It is `undecided` until the command that returns its items is queued."""
        self._abandoned[call] = queue
        call.abandon()
        call.add_done_callback(self._abandoned.pop)

    def undecided(self, queue: int) -> Call | None:
        for call, source in self._abandoned.copy().items():
            if source == queue:
                return call
        return None

    def put_back(
        self, session: Session, queue: int, items: Sequence[pb.QueueItem], version: int, returned: Returned
    ) -> None:
        """Returns items without blocking, or appends them if the cluster cannot. Each stays one unfinished task."""
        values = [item.value for item in items]
        places = {
            "returned_ids": [item.id for item in items],
            "returned_deliveries": [item.deliveries for item in items],
        }
        restore = pb.Command(queue={"object": queue, "put": {"values": values, **places}})
        put = pb.Command(queue={"object": queue, "put": {"values": values}})
        count_once = pb.Command(queue={"object": queue, "task_done": {"count": len(values)}})
        # One command, because an interrupted program often closes its client next.
        append = pb.Command(transaction={"then": [{"command": put}, {"command": count_once}]})

        def send(command: pb.Command) -> None:
            if session.ended:
                return self.keep(queue, values)
            call = session.submit(command, waits=command is put)
            self._pending[call] = queue
            call.add_done_callback(lambda _: decided(call, command))

        def decided(call: Call, command: pb.Command) -> None:
            try:
                call.result()
                if command is put:
                    session.submit(count_once)
                returned(session, values)
            except (SessionLostError, ClientClosedError, ObjectDeletedError) as error:
                log.error("items of an interrupted get may be lost queue=%d cause=%s", queue, error)
            except HoldfastError:
                if command is put:
                    self.keep(queue, values)
                else:
                    send(append if command is restore else put)  # unlike a step, a put can wait for room
            finally:
                del self._pending[call]

        send(restore if version >= _RESTORING_VERSION else append)

    def settle(self, queue: int) -> None:
        """Blocks until a queue that is shut down has refused the items that are on their way to it."""
        while calls := [call for call, target in self._pending.copy().items() if target == queue]:
            calls[0].wait()

    def keep(self, queue: int, values: list[pb.Value]) -> None:
        self._kept.setdefault(queue, deque()).extend(values)

    def has(self, queue: int) -> bool:
        return bool(self._kept.get(queue))

    def take(self, queue: int, most: int) -> list[pb.Value]:
        values: list[pb.Value] = []
        with contextlib.suppress(LookupError):
            while len(values) < most:
                values.append(self._kept[queue].popleft())
        return values

    def close(self) -> None:
        for queue in self._kept.copy():
            if values := self._kept.pop(queue, None):
                log.error("items of an interrupted get are lost queue=%d items=%d", queue, len(values))
