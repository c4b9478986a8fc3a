# SPDX-License-Identifier: Apache-2.0
"""The referent of Queue and JoinableQueue."""

from __future__ import annotations

import queue
from typing import Any

from holdfast import _api
from holdfast._api import writes
from holdfast._codec import references
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import OverReleaseError, QueueShutDownError
from holdfast.managers._anchor import Anchor
from holdfast.managers._batches import in_batches
from holdfast.managers._proxy import Referent, standard

ShutDown: type[Exception] = getattr(queue, "ShutDown", QueueShutDownError)
"""`queue.ShutDown`, or a substitute before Python 3.13."""
_NEGATIVE = "'timeout' must be a non-negative number"


class _Queue(_api.Queue[_api.Blocking]):
    """Retains the objects in a taken item until they have pins, or until the item has returned."""

    _undecodable = Exception  # the errors of unpickling reach the program unchanged
    _retains = True

    def _done_with(self, session: Session, values: list[pb.Value]) -> None:
        for value in values:
            for each in references(value):
                session.submit(pb.Command(drop={"object": each.object}))


class Queue(Referent):
    kind, operations, typeid, base = pb.KIND_QUEUE, _Queue, "Queue", standard.BaseProxy
    shared: _Queue
    added = "put put_nowait get get_nowait qsize empty full task_done join shutdown"
    same = "qsize empty full"
    bulk_operation = "put_many"
    pipelined = "put", "put_nowait"

    @classmethod
    def publish(cls, anchor: Anchor, local: queue.Queue[Any], name: str) -> Referent:
        def fill(new: Queue) -> None:
            in_batches([anchor.values.encode(item, read_once=True) for item in list(local.queue)], new.bulk)

        bound = local.maxsize or 0  # None under gevent and eventlet
        maxsize = int(-(-bound // 1)) if 0 < bound < 1 << 62 else 0
        return cls.create(anchor, name, fill, queue=pb.QueueParameters(maxsize=maxsize))

    def repr(self) -> str:
        return f"<queue.Queue object at {self.id:#x}>"

    def put(self, item: object, block: bool = True, timeout: float | None = None) -> None:
        if block and timeout is not None and timeout < 0 and self.parameters.queue.maxsize > 0:
            raise ValueError(_NEGATIVE)
        values, runner, pipelines = self.anchor.values, self.anchor.runner, self.anchor.place.pipeline
        try:
            if block and timeout is None and not pipelines:
                runner.write(writes.queue_put(self.id, values.serialize(item, True), runner.owner()), waits=True)
                return
            value = values.encode(item, read_once=True)
            if not (pipelines and self.defers(value, not self.parameters.queue.maxsize)):
                self.shared.put(value, block, timeout)
        except QueueShutDownError:
            raise ShutDown from None

    def get(self, block: bool = True, timeout: float | None = None) -> Any:
        if block and timeout is not None and timeout < 0:
            raise ValueError(_NEGATIVE)
        try:
            return self.shared.get(block, timeout)
        except QueueShutDownError:
            raise ShutDown from None

    def put_nowait(self, item: object) -> None:
        self.put(item, False)

    def get_nowait(self) -> Any:
        return self.get(False)

    def task_done(self) -> None:
        try:
            self.shared.task_done()
        except OverReleaseError:
            raise ValueError("task_done() called too many times") from None

    def join(self) -> None:
        self.shared.join()

    def shutdown(self, immediate: bool = False) -> None:
        self.shared.shutdown(bool(immediate))
