# SPDX-License-Identifier: Apache-2.0
"""The side of a session that any thread may use: its lease, and the queue for its requests."""

from __future__ import annotations

import enum
import os
import time
from collections import deque
from collections.abc import Callable
from functools import partial

from holdfast._core import finalizers, pb, threads
from holdfast._core.call import COMMAND, CURSOR_QUERY, QUERY, WAIT, Call, Failure, GiveBack
from holdfast.errors import SessionLostError

_INHERITED = partial(SessionLostError, "This session and its grants belong to the parent process. Nothing was sent.")
_DIRECT_BYTES = 256 << 10


class SessionState(enum.Enum):
    """State of a client's session."""

    CONNECTED = "connected"
    """The leader has confirmed the session within the grace period, so its grants are valid."""
    SUSPENDED = "suspended"
    """The session may have ended. Do not rely on its grants."""
    LOST = "lost"
    """The session has ended with all its grants, or is not open yet."""
    CLOSED = "closed"
    """The program has closed the client."""


class Session:
    """One session. Requests wait until it is open, and fail after its end. It is never opened again."""

    def __init__(self, wake: Callable[[], None], spent: list[object]) -> None:
        self.id = 0
        self.suspensions = 0
        self.thread = self.native_thread = 0
        self.spent = spent
        """See `Shield.spent`."""
        self.inherited = False
        """True in a forked child, for the session of its parent."""
        self.failure: Failure | None = None
        self.inbox: deque[tuple[Call, bool]] = deque()
        self.ttl = self.grace = 0.0
        self.awaited_at = 0.0
        """Time of the last request that its caller could have sent itself."""
        self.direct_bytes = 0
        """Size of the largest request that its caller may send itself."""
        self.run_directly: Callable[[Call], bool] | None = None
        """`Loan.run` of the last connection."""
        self._wake, self._process = wake, os.getpid()
        self._valid_from = 0.0
        self.expired = False
        """True once `state` has reported the end of the lease."""

    @property
    def state(self) -> SessionState:
        """The state of the lease now. For a session that was open, LOST is final."""
        if not self.id or self.expired or self.failure:
            return SessionState.LOST
        age = time.monotonic() - self._valid_from
        if age >= self.ttl:
            self.expired = True
            return SessionState.LOST
        return SessionState.CONNECTED if age < self.grace else SessionState.SUSPENDED

    @property
    def connected_until(self) -> float:
        """Time by `time.monotonic` at which the state CONNECTED ends without another keep-alive, or 0."""
        return self._valid_from + self.grace if self.state is SessionState.CONNECTED else 0.0

    @property
    def seconds_left(self) -> float:
        """Time until the lease is lost without another keep-alive."""
        return self._valid_from + self.ttl - time.monotonic()

    @property
    def ended(self) -> bool:
        return self.failure is not None or (self.id != 0 and self.state is SessionState.LOST)

    def call(self, command: pb.Command, *, waits: bool = False, give_back: GiveBack | None = None) -> pb.Reply:
        """Sends a command, and blocks until its outcome."""
        call = self.send(command, waits=waits, give_back=give_back)
        try:
            return call.result()
        except BaseException:
            call.abandon()  # an interrupt may also arrive just before or after the wait
            raise

    def query(self, query: pb.Query) -> pb.Answer:
        """Sends a query, and blocks until its answer."""
        return self.ask(query).result()

    def ask(self, query: pb.Query) -> Call:
        """Sends a query for a caller that waits for it next. It may block for a part of that wait."""
        call = Call(self, CURSOR_QUERY if query.cursor else QUERY, query.SerializeToString())
        return self._run(call)

    def send(self, command: pb.Command, *, waits: bool = False, give_back: GiveBack | None = None) -> Call:
        """Sends a command for a caller that waits for it next, as `ask` does. An interrupt abandons it."""
        return self.send_bytes(command.SerializeToString(), waits, give_back)

    def send_bytes(self, command: bytes, waits: bool = False, give_back: GiveBack | None = None) -> Call:
        call = Call(self, WAIT if waits else COMMAND, command, give_back)
        try:
            return self._run(call)
        except BaseException:
            call.interrupt()
            raise

    def _run(self, call: Call) -> Call:
        if len(call.body) <= self.direct_bytes and self.state is SessionState.CONNECTED:
            self.awaited_at = call.started
            if (run := self.run_directly) and self._process == os.getpid() and run(call):
                return call
        finalizers.collect_early()
        return self.post(call)

    def submit(self, command: pb.Command, *, waits: bool = False, give_back: GiveBack | None = None) -> Call:
        """Queues a command. `waits` marks one that may be parked. `give_back` undoes it if it is abandoned."""
        return self.post(Call(self, WAIT if waits else COMMAND, command.SerializeToString(), give_back))

    def submit_query(self, query: pb.Query) -> Call:
        return self.post(Call(self, CURSOR_QUERY if query.cursor else QUERY, query.SerializeToString()))

    def post(self, call: Call, cancels: bool = False) -> Call:
        threads.stop_if_inherited()
        if self._process != os.getpid() and not self.inherited:
            self.leave_to_parent()
        self.inbox.append((call, cancels))
        if self.failure:
            self.end(self.failure)
        else:
            self._wake()
        return call

    def leave_to_parent(self) -> None:
        """Fails all later requests of a forked child."""
        self.inbox.clear()
        self.inherited, self.failure = True, _INHERITED

    def end(self, failure: Failure) -> None:
        """Fails the requests in the inbox, and all later ones."""
        self.failure = failure
        while True:
            try:
                call, cancels = self.inbox.popleft()
            except IndexError:
                return
            if not cancels:
                call.finish(failure=failure)

    def welcomed(self, welcome: pb.Welcome, hello_at: float) -> None:
        self.ttl = welcome.ttl_millis / 1000
        self.grace = min(self.ttl, welcome.grace_millis / 1000)
        self.direct_bytes = min(_DIRECT_BYTES, welcome.max_frame_bytes // 2)
        if not self.id:  # only the opening is a log entry, which proves that the node leads
            self._valid_from = hello_at
            self.id = welcome.session.session

    def confirmed(self, sent_at: float) -> None:
        """Extends the lease from the time at which an answered keep-alive was sent."""
        if self.state is SessionState.SUSPENDED:  # reading the state also makes an expiry final
            self.suspensions += 1
        self._valid_from = max(self._valid_from, sent_at)

    def end_rest(self) -> None:
        """Lets the lease count from now at the latest. During a rest, it counts from the end of the rest."""
        self._valid_from = min(self._valid_from, time.monotonic())
