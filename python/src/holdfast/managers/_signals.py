# SPDX-License-Identifier: Apache-2.0
"""The referents of Semaphore, Event and Barrier."""

from __future__ import annotations

import contextlib
import threading
from typing import Any

from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import BrokenBarrierError, OutOfRangeError, OverReleaseError
from holdfast.managers._anchor import Anchor, nanos
from holdfast.managers._proxy import Referent, standard
from holdfast.managers._values import ATTACHMENT_BYTES, Encoder, decode, optional


class Semaphore(Referent):
    """A semaphore without owners, because programs also use it as a signal between processes."""

    kind, field, typeid, base = pb.KIND_SEMAPHORE, "semaphore", "Semaphore", standard.AcquirerProxy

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

        def give_back(_: pb.Reply, session: Session) -> None:
            session.submit(self.command(release={"permits": 1}))

        command = self.command(acquire=pb.SemaphoreAcquire(permits=1, timeout_nanos=nanos(timeout) if blocking else 0))
        return not self.anchor.send(command, True, give_back, repeats=True)[0].HasField("timed_out")

    def release(self, n: int = 1) -> None:
        try:
            self.call(release={"permits": n})
        except OverReleaseError:
            raise ValueError("Semaphore released too many times") from None

    def repr(self) -> str:
        local = getattr(threading, self.default_typeid())(self.parameters.semaphore.permits)
        local._value = self.inspect().semaphore.available
        return repr(local)


class Event(Referent):
    kind, field, typeid, base = pb.KIND_EVENT, "event", "Event", standard.EventProxy

    @classmethod
    def publish(cls, anchor: Anchor, local: threading.Event, name: str) -> Referent:
        return cls.create(anchor, name, cls.set if local.is_set() else None, event=pb.EventParameters())

    def is_set(self) -> bool:
        return bool(self.ask(is_set=pb.EventIsSet()).set)

    def set(self) -> None:
        self.call(set=pb.EventSet())

    def clear(self) -> None:
        self.call(clear=pb.EventClear())

    def wait(self, timeout: float | None = None) -> bool:
        command = self.command(wait=pb.EventWait(timeout_nanos=nanos(timeout)))
        return not self.anchor.send(command, waits=True, repeats=True)[0].HasField("timed_out")

    def repr(self) -> str:
        local = threading.Event()
        if self.is_set():
            local.set()
        return repr(local)


class Barrier(Referent):
    """A barrier. Its action is an attachment, and runs in the process of the last party."""

    kind, field, typeid, base = pb.KIND_BARRIER, "barrier", "Barrier", standard.BarrierProxy
    _actions: list[Any] | None = None

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        parameters = pb.BarrierParameters(parties=local.parties, timeout_nanos=nanos(local._timeout))
        with Encoder(anchor) as encode:
            action = encode(local._action, ATTACHMENT_BYTES) if local._action else None
            return cls.create(anchor, name, barrier=parameters, attachment=action)

    def wait(self, timeout: float | None = None) -> int:
        if self._actions is None:
            self._actions = decode(self.anchor, optional(self.parameters, "attachment"))
        wait = pb.BarrierWait(timeout_nanos=nanos(timeout), has_action=bool(self._actions))
        with contextlib.suppress(BrokenBarrierError):
            reply, session = self.anchor.send(self.command(wait=wait), True, self._fail)
            if reply.barrier.HasField("run_action"):
                try:
                    self._actions[0]()
                except BaseException:
                    self._fail(reply, session)
                    raise
                reply = session.call(
                    self.command(action_done=pb.BarrierActionDone(round=reply.barrier.run_action.round))
                )
            if not reply.HasField("timed_out"):
                return int(reply.barrier.passed.arrival)
        raise threading.BrokenBarrierError

    def _fail(self, reply: pb.Reply, session: Session) -> None:
        if reply.barrier.HasField("run_action"):
            session.submit(self.command(action_done={"round": reply.barrier.run_action.round, "failed": True}))

    def abort(self) -> None:
        self.call(abort=pb.BarrierAbort())

    def reset(self) -> None:
        self.call(reset=pb.BarrierReset())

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
