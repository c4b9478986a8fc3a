# SPDX-License-Identifier: Apache-2.0
"""Leader elections."""

from __future__ import annotations

import time
from dataclasses import dataclass
from typing import Any

from holdfast._api.objects import Guard, SharedObject
from holdfast._api.plans import M, Plan, Request, Scoped, Sleep, operation, timeout_nanos
from holdfast._core import pb
from holdfast._core.session import Session, SessionState
from holdfast.errors import ClientClosedError, ObjectDeletedError, SessionLostError

_POLL_SECONDS = 0.05  # a suspension is the passing of time, so no message announces it


@dataclass(frozen=True)
class Leader:
    """The current term of an election."""

    value: Any
    token: int
    session: int


class Election(SharedObject[M]):
    """Candidates lead one at a time, in the order of their campaigns. `watch` reports each change of the leader."""

    _field = "election"

    @operation
    def campaign(self, value: Any, timeout: float | None = None) -> Plan[Leadership[M]]:
        """Waits until this client leads, and publishes a value of at most 4 KiB. Raises TimeoutError."""
        command = self._command(campaign={"value": self._encode(value), "timeout_nanos": timeout_nanos(timeout)})
        request = Request(
            command, True, lambda won, session: session.submit(self._term("resign", won.lock.acquired.token))
        )
        reply = yield request
        if reply.HasField("timed_out"):
            raise TimeoutError(f"Another candidate has led {self!r} for the whole timeout.")
        try:
            while request.call.session.state is SessionState.SUSPENDED:
                yield Sleep(_POLL_SECONDS)
        except BaseException:
            request.call.abandon()
            raise
        if request.call.session.ended:
            raise SessionLostError(f"The session ended before its term of {self!r} began. Campaign again.")
        return Leadership(self, request.call.session, reply.lock.acquired.token)

    @operation
    def leader(self) -> Plan[Leader | None]:
        term = (yield self._ask(get_leader={})).election
        return Leader((yield from self._context.decode(term.value)), term.token, term.session) if term.token else None

    @operation
    def depose(self) -> Plan[bool]:
        """Ends the term of any leader. Returns whether there was one."""
        command = pb.Command(lock={"object": self.id, "force_release": {}}, guards=self._command().guards)
        return bool((yield Request(command)).lock.forced.was_held)

    def _term(self, verb: str, token: int, **fields: Any) -> pb.Command:
        return pb.Command(election={"object": self.id, verb: {"token": token, **fields}})


class Leadership(Scoped[M]):
    """One term as the leader, with its fencing `token` and `guard`. The end of a `with` block resigns."""

    def __init__(self, election: Election[M], session: Session, token: int) -> None:
        self.token, self.guard = token, Guard(election.id, token)
        self._context, self._election, self._session = election._context, election, session
        self._suspensions = session.suspensions
        self._end = session.submit(election._term("await_end", token), waits=True)
        self._over = False

    @property
    def is_leader(self) -> bool:
        """Whether the term lasts. A suspension of the client ends it for good; the program must then resign."""
        session = self._session
        if self._end.done() or session.state is not SessionState.CONNECTED or session.suspensions != self._suspensions:
            self._over = True
        return not self._over

    @operation
    def wait_lost(self, timeout: float | None = None) -> Plan[bool]:
        """Waits until `is_leader` is false, which it checks every 50 ms. Returns False after the timeout."""
        limit, start = timeout_nanos(timeout), time.monotonic_ns()
        while self.is_leader:
            if limit is not None and time.monotonic_ns() - start >= limit:
                return False
            yield Sleep(_POLL_SECONDS)
        return True

    @operation
    def proclaim(self, value: Any) -> Plan[None]:
        """Publishes another value. Raises StaleTokenError after the term."""
        yield Request(self._election._term("proclaim", self.token, value=self._context.codec.encode(value)))

    @operation
    def resign(self) -> Plan[None]:
        """Ends the term, unless it has ended."""
        return self._exit(False)

    def _exit(self, failed: bool) -> Plan[None]:
        self._over = True
        try:
            yield Request(self._election._term("resign", self.token), session=self._session)
        except (SessionLostError, ObjectDeletedError, ClientClosedError):
            return
