# SPDX-License-Identifier: Apache-2.0
"""Leader elections."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from holdfast._api.candidacies import Candidacy
from holdfast._api.objects import Guard, SharedObject
from holdfast._api.observers import Leader, Observer
from holdfast._api.plans import M, Plan, Request, Scoped, Sleep, operation, timeout_nanos
from holdfast._core import pb
from holdfast._core.session import Session, SessionState
from holdfast.errors import ClientClosedError, ObjectDeletedError, SessionLostError

_POLL_SECONDS = 0.05  # a suspension is the passing of time, so no message announces it


class Election(SharedObject[M]):
    """Candidates lead one at a time, in the order of their campaigns. `observe` reports each leader."""

    _field = "election"

    @operation
    def campaign(self, value: Any, timeout: float | None = None) -> Plan[Leadership[M]]:
        """Waits until this client leads, and publishes a value of at most 4 KiB. Raises TimeoutError."""
        return (yield from self._win(self._campaign(self._encode(value), timeout)))

    @operation
    def nominate(
        self,
        value: Any,
        on_elected: Callable[[Leadership[M]], object] | None = None,
        on_lost: Callable[[Leadership[M]], object] | None = None,
    ) -> Plan[Candidacy[M]]:
        """Campaigns in the background, and again after each term. Both listeners get the term.

        `on_elected` may do the work of the leader; its exception ends the term. `on_lost` runs at the end of the term,
        even if `on_elected` still runs. The client resigns and campaigns again when both have returned.
        """
        return (yield from Candidacy(self, self._encode(value), on_elected, on_lost)._begin())

    @operation
    def observe(self, listener: Callable[[Leader | None], object]) -> Plan[Observer[M]]:
        """Reports the current leader or None, and then each change of the leader or its value. It needs a name.

        A value that cannot be decoded is an Opaque. After a gap in the history, it continues with the current leader.
        """
        return (yield from Observer(self, listener)._begin())

    def _campaign(self, value: pb.Value, timeout: float | None) -> Request:
        command = self._command(campaign={"value": value, "timeout_nanos": timeout_nanos(timeout)})
        return Request(
            command, True, lambda won, session: session.submit(self._term("resign", won.lock.acquired.token))
        )

    def _win(self, request: Request) -> Plan[Leadership[M]]:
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
        self.token, self.guard = token, Guard(election.id, token, election._context.link.cluster)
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
        return not (self._over or self._context.link.closed)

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
