# SPDX-License-Identifier: Apache-2.0
"""The referent of Queue and JoinableQueue."""

from __future__ import annotations

import contextlib
import queue
from typing import Any

from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import OverReleaseError, QueueShutDownError
from holdfast.managers._anchor import Anchor, nanos
from holdfast.managers._proxy import Referent, standard
from holdfast.managers._values import Encoder, decode, in_batches, release, take

ShutDown: type[Exception] = getattr(queue, "ShutDown", QueueShutDownError)
"""`queue.ShutDown`, or a substitute before Python 3.13."""
_NEGATIVE = "'timeout' must be a non-negative number"


def _items(reply: pb.Reply) -> list[pb.Value]:
    return [item.value for item in reply.queue.items.items]


class Queue(Referent):
    kind, field, typeid, base = pb.KIND_QUEUE, "queue", "Queue", standard.BaseProxy
    added = "put put_nowait get get_nowait qsize empty full task_done join shutdown"

    @classmethod
    def publish(cls, anchor: Anchor, local: queue.Queue[Any], name: str) -> Referent:
        def fill(new: Queue) -> None:
            with Encoder(anchor) as encode:
                values = [encode(item) for item in list(local.queue)]
                in_batches(values, lambda batch: anchor.call(new.command(put={"values": batch}), waits=True))

        maxsize = int(-(-local.maxsize // 1)) if 0 < local.maxsize < 1 << 62 else 0
        return cls.create(anchor, name, fill, queue=pb.QueueParameters(maxsize=maxsize))

    def repr(self) -> str:
        return f"<queue.Queue object at {self.id:#x}>"

    def put(self, item: object, block: bool = True, timeout: float | None = None) -> None:
        if block and timeout is not None and timeout < 0 and self.parameters.queue.maxsize > 0:
            raise ValueError(_NEGATIVE)
        with Encoder(self.anchor) as encode, contextlib.suppress(QueueShutDownError):
            put = pb.QueuePut(values=[encode(item)], timeout_nanos=nanos(timeout) if block else 0)
            if self.anchor.call(self.command(put=put), waits=True).HasField("timed_out"):
                raise queue.Full
            return
        raise ShutDown

    def get(self, block: bool = True, timeout: float | None = None) -> Any:
        if block and timeout is not None and timeout < 0:
            raise ValueError(_NEGATIVE)
        command = self.command(get=pb.QueueGet(max=1, timeout_nanos=nanos(timeout) if block else 0))
        if items := self._left_over():
            return items[0]
        with contextlib.suppress(QueueShutDownError):
            _, items = take(self.anchor, command, _items, waits=True, give_back=self._put_back, repeats=True)
            if not items:
                raise queue.Empty
            return items[0]
        self.anchor.link.leftovers.settle(self.id)
        if items := self._left_over():
            return items[0]
        raise ShutDown

    def _left_over(self) -> list[Any]:
        values = self.anchor.link.leftovers.take(self.id, 1)
        try:
            return values and decode(self.anchor, values)
        finally:
            release(self.anchor.link.session, values)

    def _put_back(self, reply: pb.Reply, session: Session) -> None:
        self.anchor.link.leftovers.put_back(session, self.id, _items(reply), release)

    def put_nowait(self, item: object) -> None:
        self.put(item, False)

    def get_nowait(self) -> Any:
        return self.get(False)

    def qsize(self) -> int:
        return int(self.ask(size=pb.QueueSize()).size)

    def empty(self) -> bool:
        return not self.qsize()

    def full(self) -> bool:
        return bool(0 < self.parameters.queue.maxsize <= self.qsize())

    def task_done(self) -> None:
        try:
            self.call(task_done={"count": 1})
        except OverReleaseError:
            raise ValueError("task_done() called too many times") from None

    def join(self) -> None:
        self.anchor.send(self.command(join=pb.QueueJoin()), waits=True, repeats=True)

    def shutdown(self, immediate: bool = False) -> None:
        self.call(shutdown=pb.QueueShutdown(immediate=bool(immediate)))
