# SPDX-License-Identifier: Apache-2.0
"""The referents of Semaphore, Event and Barrier."""

from __future__ import annotations

import contextlib
import threading
from typing import Any

from holdfast import _api
from holdfast._core import pb
from holdfast.errors import BrokenBarrierError, OutOfRangeError, OverReleaseError
from holdfast.managers._anchor import Anchor, nanos
from holdfast.managers._proxy import Referent, standard
from holdfast.managers._values import ATTACHMENT_BYTES


class Semaphore(Referent):
    """A semaphore without owners, because programs also use it as a signal between processes."""

    kind, operations, typeid, base = pb.KIND_SEMAPHORE, _api.Semaphore, "Semaphore", standard.AcquirerProxy
    shared: _api.Semaphore

    @classmethod
    def publish(cls, anchor: Anchor, local: threading.Semaphore, name: str) -> Referent:
        if local._value >= 1 << 31:
            raise OutOfRangeError(f"A semaphore of Holdfast has at most 2**31 - 1 permits, not {local._value}.")
        bounded = isinstance(local, threading.BoundedSemaphore)
        parameters = pb.SemaphoreParameters(permits=int(local._value), bounded=bounded, ownership=pb.OWNERSHIP_NONE)
        return cls.create(anchor, name, semaphore=parameters)

    def default_typeid(self) -> str:
        return "BoundedSemaphore" if self.parameters.semaphore.bounded else "Semaphore"

    def acquire(self, blocking: bool = True, timeout: float | None = None) -> bool:
        if not blocking and timeout is not None:
            threading.Semaphore().acquire(blocking, timeout)  # raises
        if self.parameters.semaphore.bounded and not self.parameters.semaphore.permits:
            return threading.Semaphore(0).acquire(blocking, timeout)  # the cluster refuses a wait that cannot end
        return self.shared.acquire(blocking, timeout)

    def release(self, n: int = 1) -> None:
        try:
            self.shared.release(n)
        except OverReleaseError:
            raise ValueError("Semaphore released too many times") from None

    def repr(self) -> str:
        local = getattr(threading, self.default_typeid())(self.parameters.semaphore.permits)
        local._value = self.shared.available()
        return repr(local)


class Event(Referent):
    kind, operations, typeid, base = pb.KIND_EVENT, _api.Event, "Event", standard.EventProxy
    shared: _api.Event
    same = "is_set set clear wait"

    @classmethod
    def publish(cls, anchor: Anchor, local: threading.Event, name: str) -> Referent:
        return cls.create(
            anchor, name, lambda new: new.shared.set() if local.is_set() else None, event=pb.EventParameters()
        )

    def repr(self) -> str:
        local = threading.Event()
        if self.shared.is_set():
            local.set()
        return repr(local)


class Barrier(Referent):
    """A barrier. Its action is an attachment, and runs in the process of the last party."""

    kind, operations, typeid, base = pb.KIND_BARRIER, _api.Barrier, "Barrier", standard.BarrierProxy
    shared: _api.Barrier
    same = "abort reset"

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        parameters = pb.BarrierParameters(parties=local.parties, timeout_nanos=nanos(local._timeout))
        action = anchor.values.encode(local._action, ATTACHMENT_BYTES) if local._action else None
        return cls.create(anchor, name, barrier=parameters, attachment=action)

    def wait(self, timeout: float | None = None) -> int:
        if self.shared._action is None and self.parameters.HasField("attachment"):
            self.shared._action = self.anchor.values.decode(self.parameters.attachment)
        with contextlib.suppress(BrokenBarrierError):
            return self.shared.wait(timeout)
        raise threading.BrokenBarrierError

    def _local(self) -> Any:
        found = self.inspect()
        local: Any = threading.Barrier(found.parameters.barrier.parties)
        local._count = found.barrier.waiters.total + found.barrier.HasField("runner")
        if found.barrier.broken:
            local.abort()
        return local

    def getattribute(self, name: str, /) -> Any:
        return getattr(self._local(), name)

    def repr(self) -> str:
        return repr(self._local())
