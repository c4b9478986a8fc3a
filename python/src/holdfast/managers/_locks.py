# SPDX-License-Identifier: Apache-2.0
"""The referents of Lock, RLock and Condition."""

from __future__ import annotations

import contextlib
import threading
from collections.abc import Iterator
from typing import Any, cast

from holdfast import _api
from holdfast._core import pb
from holdfast._core.call import Call
from holdfast.errors import LockLostError, NotHeldError, ObjectDeletedError
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Proxy, Referent, referent_of, standard

_RLOCK = type(threading.RLock())  # a later patch of gevent or eventlet changes the type


class _Lock(_api.Lock[_api.Blocking]):
    def _current(self) -> _api.Hold:
        """Returns the token 0 for a lock without an owner: any process may use the current grant for a Condition."""
        if self._owned():
            return super()._current()
        hold = _api.Hold(self, threading.get_ident(), cast(Call, None), pb.LockAcquired())
        self._context.grants.remove(hold)
        return hold


@contextlib.contextmanager
def _held(otherwise: str) -> Iterator[None]:
    """Leaves LockLostError to a lost session, and raises CPython's error for a lock that the caller does not hold."""
    try:
        yield
    except (NotHeldError, LockLostError) as error:
        if isinstance(error.__cause__, ObjectDeletedError):
            raise error.__cause__ from None
        if isinstance(error.__cause__ or error, NotHeldError):
            raise RuntimeError(otherwise) from None
        raise


class Lock(Referent):
    kind, typeid, base = pb.KIND_LOCK, "Lock", standard.AcquirerProxy
    operations: Any = _Lock
    added = "locked"
    shared: _api.Lock

    @classmethod
    def publish(cls, anchor: Anchor, local: object, name: str) -> Referent:
        ownership = pb.OWNERSHIP_SESSION if anchor.place.auto_release else pb.OWNERSHIP_NONE
        return cls.create(anchor, name, lock=pb.LockParameters(ownership=ownership))

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        threading.Lock().acquire(blocking, timeout)  # checks the arguments
        has_owner = self.shared._owned()  # may ask the cluster, which must not fail after the grant
        hold = self.shared.acquire(blocking, timeout)
        if hold and has_owner:
            self.anchor.runner.holds.append(hold)
        elif hold:
            hold._forget()  # another process may release it
        return hold is not None

    def release(self) -> None:
        holds = self.anchor.runner.holds
        try:
            with _held("cannot release un-acquired lock" if self.kind == pb.KIND_RLOCK else "release unlocked lock"):
                self.shared.release()
        except RuntimeError:
            if self.kind == pb.KIND_LOCK and self.shared._owned() and self.locked():
                raise RuntimeError("With auto_release, only the process that holds a lock can release it.") from None
            raise
        finally:
            for hold in [each for each in holds[:] if each._released]:
                with contextlib.suppress(ValueError):  # another thread was faster
                    holds.remove(hold)

    def locked(self) -> bool:
        return self.shared.locked()

    def repr(self) -> str:
        return f"<{'locked' if self.locked() else 'unlocked'} _thread.lock object at {self.id:#x}>"


class RLock(Lock):
    kind, typeid, operations = pb.KIND_RLOCK, "RLock", _api.RLock

    @classmethod
    def publish(cls, anchor: Anchor, local: object, name: str) -> Referent:
        return cls.create(anchor, name, rlock=pb.RLockParameters(on_deadlock=pb.ON_DEADLOCK_WAIT))

    def repr(self) -> str:
        state = self.inspect().lock
        details = f"owner={state.holder.tag} count={state.hold_count} at {self.id:#x}"
        return f"<{'locked' if state.held else 'unlocked'} _thread.RLock object {details}>"


class Condition(Referent):
    kind, operations, typeid, base = pb.KIND_CONDITION, _api.Condition, "Condition", standard.ConditionProxy
    added = "locked"
    shared: _api.Condition
    _lock: Lock | None = None

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        given = local._lock
        if isinstance(given, Proxy) and isinstance(given._referent, Lock) and given._referent.anchor is anchor:
            lock: Referent = given._referent
        elif type(given) in (_RLOCK, type(threading.RLock())):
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

    def _with_lock(self) -> _api.Condition:
        self.shared.lock = self.lock.shared
        return self.shared

    def wait(self, timeout: float | None = None) -> bool:
        with _held("cannot wait on un-acquired lock"):
            return self._with_lock().wait(timeout)

    def notify(self, n: int = 1) -> None:
        with _held("cannot notify on un-acquired lock"):
            self._with_lock().notify(min(max(n, 0), 1 << 30))

    def notify_all(self) -> None:
        with _held("cannot notify on un-acquired lock"):
            self._with_lock().notify_all()

    def repr(self) -> str:
        return f"<Condition({self.lock.repr()}, {self.inspect().condition.waiters.total})>"
