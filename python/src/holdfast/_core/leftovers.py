# SPDX-License-Identifier: Apache-2.0
"""Items that an interrupted `get` has taken. Only deliveries can return to their positions, so these are appended."""

from __future__ import annotations

import contextlib
from collections import deque
from collections.abc import Callable

from holdfast._core import pb
from holdfast._core.call import Call, log
from holdfast._core.session import Session
from holdfast.errors import ClientClosedError, HoldfastError, ObjectDeletedError, SessionLostError

Appended = Callable[[Session, list[pb.Value]], object]


class Leftovers:
    """Keeps the items that a queue refuses for the next `get` of this process. Thread-safe without a mutex.

    A `get` takes them before any new item, so there are at most those of the calls that were in progress together.
    """

    def __init__(self) -> None:
        self._kept: dict[int, deque[pb.Value]] = {}
        self._pending: dict[Call, int] = {}

    def put_back(self, session: Session, queue: int, values: list[pb.Value], appended: Appended | None = None) -> None:
        """Appends items without blocking. Each stays one unfinished task."""
        put = pb.Command(queue={"object": queue, "put": {"values": values}})
        count_once = pb.Command(queue={"object": queue, "task_done": {"count": len(values)}})

        def send(command: pb.Command) -> None:
            if session.ended:
                return self.keep(queue, values)
            call = session.submit(command, waits=command is put)
            self._pending[call] = queue
            call.add_done_callback(lambda _: decided(call, command is put))

        def decided(call: Call, alone: bool) -> None:
            try:
                call.result()
                if alone:
                    session.submit(count_once)
                if appended:
                    appended(session, values)
            except (SessionLostError, ClientClosedError, ObjectDeletedError) as error:
                log.error("items of an interrupted get may be lost queue=%d cause=%s", queue, error)
            except HoldfastError:
                if alone:
                    self.keep(queue, values)
                else:
                    send(put)  # unlike a step, it can wait for room
            finally:
                del self._pending[call]

        # One command, because an interrupted program often closes its client next.
        send(pb.Command(transaction={"then": [{"command": put}, {"command": count_once}]}))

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
