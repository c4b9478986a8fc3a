# SPDX-License-Identifier: Apache-2.0
"""Holds: the grants of locks, with their fencing tokens and leases."""

from __future__ import annotations

import math
import time
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from holdfast._api.context import Context
from holdfast._api.objects import Guard
from holdfast._api.plans import M, Plan, Request, Scoped, nanos, operation
from holdfast._api.steps import step_operation
from holdfast._core import pb
from holdfast._core.call import Call
from holdfast._core.session import SessionState
from holdfast.errors import HoldfastError, LockLostError, NotHeldError, ObjectDeletedError, SessionLostError

if TYPE_CHECKING:
    from holdfast._api.locks import Lock


class Hold(Scoped[M]):
    """One hold of a lock. `token` is greater than that of each earlier grant. Any thread or task may release it."""

    def __init__(self, lock: Lock[M], owner: int, call: Call, acquired: pb.LockAcquired) -> None:
        self.lock = lock
        self.token: int = acquired.token
        self.ticket: int = acquired.ticket
        """Revision of the request. The first holds of a lock are granted in the order of their tickets."""
        self._context, self._place, self._owner = lock._context, lock._place(), owner
        self._session = call.session if lock._owned() else None
        self._guarded = acquired.lock or lock.id
        self._released = self._lost = self._in_block = False
        self._lease_end = math.inf
        self._context.grants.add(self)
        self._granted(call, acquired)

    @property
    def guard(self) -> Guard:
        """The current token. A wait for a condition gives the hold a new one."""
        return Guard(self._guarded, self.token, self._context.link.cluster)

    @property
    def held(self) -> bool:
        """Whether the lock is still held, as far as the client can tell. It is false while the client is suspended."""
        return not self._over() and (self._session is None or self._session.state is SessionState.CONNECTED)

    @property
    def lease_left(self) -> float | None:
        """Lower bound on the rest of the lease, in seconds; None without a lease."""
        return None if self._lease_end == math.inf else max(0, self._lease_end - time.monotonic())

    @step_operation
    def release(self) -> Plan[None]:
        """Releases the hold. Raises LockLostError if it has ended before, and NotHeldError if it is released."""
        return self._release()

    @operation
    def extend(self, lease: float) -> Plan[None]:
        """Lets the hold end `lease` seconds from now. Raises LockLostError unless the lock was held without a gap."""
        request = self._request("extend", lease_nanos=nanos("lease", lease))
        end = time.monotonic() + lease
        for hold in self._same_grant():
            hold._lease_end = min(hold._lease_end, end)
        yield from self._while_held(request)
        for hold in self._same_grant():
            hold._lease_end = end

    def _same_grant(self) -> set[Hold[Any]]:
        return {self, *(hold for hold in self._context.grants.holds(self._place) if hold.token == self.token)}

    def _granted(self, call: Call, grant: Any) -> None:
        """Records a LockAcquired or ConditionWoken. The lease counts from a moment that is not after the grant."""
        end = math.inf
        if grant.HasField("lease"):
            end = min(call.started + grant.lease.waited_nanos / 1e9, time.monotonic()) + grant.lease.left_nanos / 1e9
        for hold in self._same_grant():
            hold.token, hold._lease_end, hold._lost = grant.token, end, False

    def _lose(self) -> None:
        for hold in self._same_grant():
            hold._lost = True

    def _over(self) -> bool:
        ended = self._session is not None and self._session.ended
        return self._released or self._lost or ended or time.monotonic() >= self._lease_end

    def _request(self, verb: str, **fields: Any) -> Request:
        return Request(self.lock._unguarded(verb, token=self.token, owner_tag=self._owner, **fields))

    def _while_held(self, request: Request) -> Plan[pb.Reply]:
        if self._released:
            raise NotHeldError(f"This hold of {self.lock!r} is already released.")
        request.session = self._session
        try:
            return (yield request)
        except (NotHeldError, ObjectDeletedError, SessionLostError) as cause:
            if isinstance(cause, SessionLostError) and self._session is None:
                raise  # a lock without an owner outlives the session
            if isinstance(cause, ObjectDeletedError) and request.message.HasField("condition"):
                raise
            self._lose()
            raise LockLostError(f"The grant of {self.lock!r} with the token {self.token} has ended: {cause}") from cause

    def _release(self) -> Plan[None]:
        request = self._request("release")
        request.give_back = self._forget
        try:
            yield from self._while_held(request)
        except LockLostError:
            self._forget()
            raise
        except BaseException as error:
            if request.sent and not isinstance(error, HoldfastError):  # an interrupted release goes on
                self._forget()
            raise
        self._forget()

    def _forget(self, *_: object) -> None:
        self._released = True
        if not self._in_block:
            self._context.grants.remove(self)

    def _give_back(self) -> None:
        """Releases the hold without waiting."""
        if not self._released:
            (self._session or self._context.link).submit(self._request("release").message)
            self._forget()

    def _exit(self, failed: bool) -> Plan[None]:
        if not self._released:
            yield from self._release()

    def __repr__(self) -> str:
        return f"<holdfast.Hold of {self.lock!r} token={self.token}>"


class HoldGroup(Scoped[M]):
    """Holds of several locks. It iterates over them, and `group[lock]` is the hold of one lock."""

    def __init__(self, context: Context, holds: list[Hold[M]]) -> None:
        self._context = context
        self._holds = {hold.lock: hold for hold in holds}

    @operation
    def release(self) -> Plan[None]:
        """Releases all remaining holds, even if one of them raises LockLostError."""
        return self._exit(False)

    def _exit(self, failed: bool) -> Plan[None]:
        try:
            for hold in self:
                yield from hold._exit(failed)
        finally:
            for hold in self:
                hold._give_back()

    def __iter__(self) -> Iterator[Hold[M]]:
        return iter(self._holds.values())

    def __getitem__(self, lock: Lock[M]) -> Hold[M]:
        return self._holds[lock]
