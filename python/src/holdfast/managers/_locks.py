# SPDX-License-Identifier: Apache-2.0
"""The referents of Lock, RLock and Condition."""

from __future__ import annotations

import contextlib
import threading
from typing import Any

from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import LockLostError, NotHeldError, SessionLostError
from holdfast.managers._anchor import Anchor, Hold, nanos
from holdfast.managers._proxy import Proxy, Referent, referent_of, standard

_NOTIFIED_AT_ONCE = 1_000


class Lock(Referent):
    kind, field, typeid, base = pb.KIND_LOCK, "lock", "Lock", standard.AcquirerProxy
    added = "locked"

    @classmethod
    def publish(cls, anchor: Anchor, local: object, name: str) -> Referent:
        ownership = pb.OWNERSHIP_SESSION if anchor.place.auto_release else pb.OWNERSHIP_NONE
        return cls.create(anchor, name, lock=pb.LockParameters(ownership=ownership))

    def _has_owner(self) -> bool:
        return bool(self.kind == pb.KIND_RLOCK or self.parameters.lock.ownership == pb.OWNERSHIP_SESSION)

    def hold(self) -> Hold | None:
        """Returns the hold that this thread would release. Any thread may release a Lock."""
        holds = [hold for hold in self.anchor.holds[:] if hold.lock == self.id]
        own = [hold for hold in holds if hold.thread == threading.get_ident()]
        return own[-1] if own else holds[-1] if holds and self.kind == pb.KIND_LOCK else None

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        threading.Lock().acquire(blocking, timeout)  # checks the arguments
        thread, has_owner = threading.get_ident(), self._has_owner()

        def give_back(reply: pb.Reply, session: Session) -> None:
            session.submit(self.command(release={"token": reply.lock.acquired.token, "owner_tag": thread}))

        limit = 0 if not blocking else None if timeout == -1 else nanos(timeout)
        command = self.command(acquire=pb.LockAcquire(timeout_nanos=limit, owner_tag=thread))
        reply, session = self.anchor.send(command, True, give_back, repeats=True)
        if reply.HasField("timed_out"):
            return False
        if has_owner:
            self.anchor.holds.append(Hold(self.id, thread, session))
        return True

    def release(self) -> None:
        if hold := self.hold():
            self.anchor.holds.remove(hold)
        session = hold.session if hold else self.anchor.link.session
        try:
            session.call(self.command(release={"owner_tag": threading.get_ident()}))
        except SessionLostError as error:
            if hold:
                raise LockLostError("The session has ended, so the lock was released earlier.") from error
            raise
        except NotHeldError as error:
            if self.kind == pb.KIND_RLOCK:
                raise RuntimeError("cannot release un-acquired lock") from None
            if error.code == pb.HELD_BY_ANOTHER:
                raise RuntimeError("With auto_release, only the process that holds a lock can release it.") from error
            raise RuntimeError("release unlocked lock") from None

    def locked(self) -> bool:
        return bool(self.inspect().lock.held)

    def repr(self) -> str:
        return f"<{'locked' if self.locked() else 'unlocked'} _thread.lock object at {self.id:#x}>"


class RLock(Lock):
    kind, typeid = pb.KIND_RLOCK, "RLock"

    @classmethod
    def publish(cls, anchor: Anchor, local: object, name: str) -> Referent:
        return cls.create(anchor, name, rlock=pb.RLockParameters(on_deadlock=pb.ON_DEADLOCK_WAIT))

    def repr(self) -> str:
        state = self.inspect().lock
        details = f"owner={state.holder.tag} count={state.hold_count} at {self.id:#x}"
        return f"<{'locked' if state.held else 'unlocked'} _thread.RLock object {details}>"


class Condition(Referent):
    kind, field, typeid, base = pb.KIND_CONDITION, "condition", "Condition", standard.ConditionProxy
    added = "locked"
    _lock: Lock | None = None

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        given = local._lock
        if isinstance(given, Proxy) and isinstance(given._referent, Lock) and given._referent.anchor is anchor:
            lock: Referent = given._referent
        elif type(given) is type(threading.RLock()):
            lock = RLock.publish(anchor, given, name and name + "/lock")
        else:
            raise TypeError(f"A Condition needs a Lock or RLock of the same manager, not {given!r}.")
        return cls.create(anchor, name, condition=pb.ConditionParameters(lock=lock.id))

    @property
    def lock(self) -> Lock:
        lock: Lock = self._lock or referent_of(self.anchor, self.parameters.condition.lock)
        self._lock = lock
        return lock

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        return self.lock.acquire(blocking, timeout)

    def release(self) -> None:
        self.lock.release()

    def locked(self) -> bool:
        return self.lock.locked()

    def wait(self, timeout: float | None = None) -> bool:
        command = self.command(owner_tag=threading.get_ident(), wait=pb.ConditionWait(timeout_nanos=nanos(timeout)))
        hold = self.lock.hold()
        call = (hold.session if hold else self.anchor.link).submit(command, waits=True)
        try:
            return bool(call.result().condition.woken.how == pb.ConditionWoken.NOTIFIED)
        except NotHeldError:
            raise RuntimeError("cannot wait on un-acquired lock") from None
        except SessionLostError as error:
            raise LockLostError("The session has ended during the wait, so the lock is not held.") from error
        finally:
            call.wait()  # as in `threading`, an interrupted caller gets the lock back, because it will release it

    def _notify(self, **which: int) -> int:
        with contextlib.suppress(NotHeldError):
            reply = self.call(owner_tag=threading.get_ident(), notify=pb.ConditionNotify(**which))
            return int(reply.condition.notified.count)
        raise RuntimeError("cannot notify on un-acquired lock")

    def notify(self, n: int = 1) -> None:
        while self._notify(count=min(max(n, 0), _NOTIFIED_AT_ONCE)) == _NOTIFIED_AT_ONCE:
            n -= _NOTIFIED_AT_ONCE

    def notify_all(self) -> None:
        self._notify(all=True)

    def repr(self) -> str:
        return f"<Condition({self.lock.repr()}, {self.inspect().condition.waiters.total})>"
