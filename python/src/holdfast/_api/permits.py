# SPDX-License-Identifier: Apache-2.0
"""Semaphores and rate limiters."""

from __future__ import annotations

from dataclasses import dataclass

from holdfast._api.objects import SharedObject
from holdfast._api.plans import Acquirable, M, Plan, Request, Sleep, nanos, operation, timeout_nanos
from holdfast._api.steps import step_operation
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import HoldfastError, LockLostError, SessionLostError


class Semaphore(SharedObject[M], Acquirable[bool, M]):
    """Fair semaphore. The client owns the permits that it acquires, and the end of its session returns them."""

    _field = "semaphore"

    @step_operation
    def acquire(self, blocking: bool = True, timeout: float | None = None, *, permits: int = 1) -> Plan[bool]:
        """Waits for all permits at once. Returns False after the timeout."""
        return self._acquire(timeout_nanos(timeout, blocking), permits)

    @operation
    def release(self, n: int = 1) -> Plan[None]:
        """Returns or adds permits. Raises LockLostError for those of a lost session, which have already returned."""
        return self._release(n)

    @operation
    def drain(self) -> Plan[int]:
        """Acquires all available permits, or none while others wait. Returns their number."""
        request = self._send(drain={})
        request.give_back = lambda reply, session: self._give_back(session, reply.semaphore.drained.permits)
        permits: int = (yield request).semaphore.drained.permits
        self._count(request.call.session, permits)
        return permits

    @operation
    def available(self) -> Plan[int]:
        return int((yield from self._inspect()).semaphore.available)

    def _acquire(self, timeout: int | None, permits: int) -> Plan[bool]:
        acquire = {"permits": permits, "timeout_nanos": timeout, "owner_tag": self._context.runner.owner()}
        request = Request(self._command(acquire=acquire), True, lambda _, session: self._give_back(session, permits))
        if (yield request).HasField("timed_out"):
            return False
        self._count(request.call.session, permits)
        return True

    def _release(self, permits: int) -> Plan[None]:
        if permits < 1:
            raise ValueError(f"n is {permits}. Release at least one permit.")
        session = self._context.link.session
        # The counts fall first, so that two threads cannot release the same permit of this session.
        held, lost = self._context.grants.take_permits(self.id, session, permits)
        try:
            if permits > lost:
                yield Request(self._command(release={"permits": permits - lost}), session=session if held else None)
        except SessionLostError:
            if not held:
                raise
            lost += held
        except HoldfastError:
            self._count(session, held)
            raise
        if lost:
            raise LockLostError(f"{lost} permits of {self!r} have returned when their session ended.")

    def _give_back(self, session: Session, permits: int) -> None:
        if permits:
            session.submit(pb.Command(semaphore={"object": self.id, "release": {"permits": permits}}))

    def _count(self, session: Session, change: int) -> None:
        if self._parameters.semaphore.ownership == pb.OWNERSHIP_SESSION:
            self._context.grants.count_permits(self.id, session, change)

    def _enter(self) -> Plan[bool]:
        return self._acquire(None, 1)

    def _exit(self) -> Plan[None]:
        return self._release(1)


@dataclass(frozen=True)
class Reservation:
    """True if the permits are reserved. They are usable, or would have been, after `delay` seconds."""

    reserved: bool
    delay: float
    remaining: int

    def __bool__(self) -> bool:
        return self.reserved


def as_rate(permits: int, period: float, burst: int | None) -> dict[str, int | None]:
    return {"permits": permits, "period_nanos": nanos("period", period), "burst": permits if burst is None else burst}


class RateLimiter(SharedObject[M]):
    """One token bucket for each key. Permits never return, even after an interrupt."""

    _field = "rate_limiter"

    @step_operation
    def acquire(self, permits: int = 1, *, key: str = "", timeout: float | None = None) -> Plan[bool]:
        """Waits until the permits are usable. Returns False at once if that would exceed the timeout."""
        reservation = yield from self._reserve(permits, key, timeout)
        if reservation and reservation.delay:
            yield Sleep(reservation.delay)
        return reservation.reserved

    @operation
    def reserve(self, permits: int = 1, *, key: str = "", max_delay: float | None = None) -> Plan[Reservation]:
        """Takes permits that are usable within `max_delay`, and leaves the wait to the caller."""
        return self._reserve(permits, key, max_delay)

    @operation
    def set_rate(self, permits: int, period: float = 1, *, burst: int | None = None) -> Plan[None]:
        """Changes the rate of all keys, for all clients. It needs cluster version 9 and the right `manage`.

        The arguments are those of `Client.rate_limiter`, which afterwards opens the limiter with any rate.
        """
        yield self._send(set_rate=as_rate(permits, period, burst))

    def _reserve(self, permits: int, key: str, delay: float | None) -> Plan[Reservation]:
        reserve = {"key": key, "permits": permits, "max_delay_nanos": timeout_nanos(delay)}
        reply = (yield self._send(reserve=reserve)).rate_limiter
        return Reservation(reply.reserved, reply.delay_nanos / 1e9, reply.remaining)
