# SPDX-License-Identifier: Apache-2.0
"""Locks, reentrant locks, locks by key and read/write locks."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Any, cast

from holdfast._api.context import Context
from holdfast._api.grants import Place
from holdfast._api.holds import Hold, HoldGroup
from holdfast._api.objects import SharedObject
from holdfast._api.plans import Acquirable, M, Plan, Request, nanos, operation, timeout_nanos
from holdfast._api.steps import step_operation
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import LockLostError, NotHeldError


class Lock(SharedObject[M], Acquirable[Hold[M], M]):
    """Fair lock that the client owns. It is not reentrant. `with lock as hold` gives the fencing token."""

    _field = "lock"
    _key = ""
    _shared = False

    @operation
    def acquire(
        self, blocking: bool = True, timeout: float | None = None, *, lease: float | None = None
    ) -> Plan[Hold[M] | None]:
        """Waits for the lock. Returns None after the timeout, where -1 is none, as in `threading`.

        With a `lease`, the cluster ends the hold that many seconds after the grant.
        """
        return self._acquire(timeout_nanos(None if timeout == -1 else timeout, blocking), lease)

    @step_operation
    def hold(self, timeout: float | None = None, *, lease: float | None = None) -> Plan[Hold[M]]:
        """Waits like `acquire`, but raises TimeoutError. Use it as `with lock.hold(timeout=5) as hold`."""
        return self._hold(timeout, lease)

    @operation
    def release(self) -> Plan[None]:
        """Releases the caller's latest hold. Raises LockLostError if that has ended, and NotHeldError without one."""
        if self._owned():
            yield from self._current()._release()
        else:  # any client may release the current grant
            holds = self._callers_holds()
            yield Request(self._unguarded("release"))
            for hold in holds:
                hold._forget()

    @operation
    def locked(self) -> Plan[bool]:
        """Returns whether any client holds the lock."""
        state = yield from self._inspect()
        if self._shared:
            return bool(state.read_write_lock.readers_total)
        return state.lock.held or state.read_write_lock.writer.held or any(k.state.held for k in state.lock_table.keys)

    @operation
    def force_release(self) -> Plan[bool]:
        """Ends the grant of any holder. Returns whether the lock was held."""
        return bool((yield self._send(key=self._key, force_release={})).lock.forced.was_held)

    def _acquire(self, timeout: int | None, lease: float | None) -> Plan[Hold[M] | None]:
        owner = self._context.runner.owner()

        def give_back(reply: pb.Reply, session: Session) -> None:
            session.submit(self._unguarded("release", token=reply.lock.acquired.token, owner_tag=owner))

        acquire = {"timeout_nanos": timeout, "owner_tag": owner, "lease_nanos": nanos("lease", lease)}
        request = Request(self._command(key=self._key, shared=self._shared, acquire=acquire), True, give_back)
        reply = yield request
        if reply.HasField("timed_out"):
            return None
        if not self._owned():  # others have released the earlier grants
            for earlier in self._context.grants.holds(self._place()):
                earlier._lost = True
        return Hold(self, owner, request.call, reply.lock.acquired)

    def _hold(self, timeout: float | None, lease: float | None) -> Plan[Hold[M]]:
        hold = yield from self._acquire(timeout_nanos(timeout), lease)
        if hold is None:
            raise TimeoutError(f"{self!r} was not free within the timeout.")
        return hold

    def _callers_holds(self) -> list[Hold[M]]:
        grants, owner = self._context.grants, self._context.runner.owner()
        holds = [hold for hold in grants.holds(self._place()) if not hold._released]
        if not self._owned():
            holds = [hold for hold in holds if not hold._lost]
        own = [hold for hold in holds if hold._owner == owner]
        # Any thread may release a Lock, but the late release of a forgotten hold must not end that of another thread.
        return own if own or isinstance(self, RLock) or self.id in grants.forgotten else holds

    def _current(self) -> Hold[M]:
        if holds := self._callers_holds():
            return holds[-1]
        raise NotHeldError(f"The caller does not hold {self!r}.")

    def _enter(self) -> Plan[Hold[M]]:
        hold = yield from self._hold(None, None)
        hold._in_block = True
        return hold

    def _exit(self) -> Plan[None]:
        """Releases the hold of the innermost block, or the one that has replaced it within the block."""
        grants, owner = self._context.grants, self._context.runner.owner()
        holds = grants.holds(self._place())
        blocks = [hold for hold in holds if hold._in_block]
        if not blocks:
            raise NotHeldError(f"No `with` block holds {self!r}.")
        block = ([hold for hold in blocks if hold._owner == owner] or blocks)[-1]  # a generator may change its thread
        block._in_block = False
        if block._released:
            grants.remove(block)
        for hold in holds[holds.index(block) :]:
            if hold._owner == block._owner and not hold._released:
                yield from hold._release()
                return

    def _unguarded(self, verb: str, **fields: Any) -> pb.Command:
        return pb.Command(lock={"object": self.id, "key": self._key, "shared": self._shared, verb: fields})

    def _inspect(self) -> Plan[pb.Inspection]:
        return (yield Request(pb.Query(inspect={"object": self.id, "key": self._key}))).inspection

    def _owned(self) -> bool:
        return bool(self._parameters.lock.ownership == pb.OWNERSHIP_SESSION)

    def _place(self) -> Place:
        return self.id, self._key, self._shared

    def _identity(self) -> object:
        return super()._identity(), self._place()

    def __repr__(self) -> str:
        return super().__repr__()[:-1] + (f" key={self._key!r}>" if self._key else ">")


class RLock(Lock[M]):
    """Reentrant lock that a thread or task owns. A wait without a timeout that closes a cycle raises DeadlockError."""


class LockTable(SharedObject[M]):
    """`table[key]` is the RLock for a key of 1 to 512 bytes. It sends nothing, and a free key uses no memory."""

    def __getitem__(self, key: str) -> RLock[M]:
        if not isinstance(key, str):
            raise TypeError(f"The key of a lock is {key!r}. Pass a str.")
        if not key:
            raise ValueError("The key of a lock is empty. Pass at least one character.")
        return cast("RLock[M]", self._view(RLock, _key=key))


class ReadWriteLock(SharedObject[M]):
    """Fair lock for many readers or one writer. A writer can also get the read lock, but a reader cannot upgrade."""

    @property
    def read(self) -> RLock[M]:
        return cast("RLock[M]", self._view(RLock, _shared=True))

    @property
    def write(self) -> RLock[M]:
        return cast("RLock[M]", self._view(RLock))


def lock_all(
    context: Context, locks: Sequence[Lock[M]], timeout: float | None, lease: float | None
) -> Plan[HoldGroup[M]]:
    if not all(isinstance(lock, Lock) for lock in locks):
        raise TypeError("An argument is no lock. For a list of locks, write `lock_all(*locks)`.")
    # The order must be that of the Java client, which compares keys as UTF-16.
    ordered = sorted(dict.fromkeys(locks), key=lambda lock: (lock.id, lock._key.encode("utf-16-be"), lock._shared))
    if any(lock._context is not context for lock in ordered):
        raise ValueError("A lock belongs to another client. Open all locks with one client.")
    start = time.monotonic()
    holds: list[Hold[M]] = []
    try:
        for lock in ordered:
            left = None if timeout is None else timeout - (time.monotonic() - start)
            holds.append((yield from lock._hold(left, lease)))
        if any(hold._over() for hold in holds):
            raise LockLostError("A hold has ended during the wait for another lock. The call holds none of them.")
    except BaseException:
        for hold in holds:
            hold._give_back()
        raise
    return HoldGroup(context, holds)
