# SPDX-License-Identifier: Apache-2.0
"""Keep-alives for one connection to the leader, and the timers that decide when to leave it."""

from __future__ import annotations

import contextlib
import math
import time

from holdfast._core import pb
from holdfast._core.session import Session
from holdfast._core.settings import Settings
from holdfast._core.stream import Stream
from holdfast._core.wire import Route

_ACTIVE_ANSWERS = 4  # a single call between two rests causes fewer, and is not worth a second connection
_QUIET_BYTES = 16 << 10  # more traffic is data that may delay keep-alives; the handshakes need less


class Heartbeat:
    """Sends keep-alives on a second connection, where they do not wait behind data, and on the session's own.

    The nonce is the time of sending, so the answer contains the start of the lease. The leader may grant an idle
    session a rest, which needs no keep-alives and no second connection. The lease then starts at its end.
    """

    def __init__(self, settings: Settings, session: Session, main: Stream, welcome: pb.Welcome, now: float) -> None:
        self.stream: Stream | None = None
        self.answered_at = self.bytes_at = now
        """Times of the last answer on either connection, and of the last bytes on that of the session."""
        self.rest_end = 0.0
        """End of the current rest by `time.monotonic`, or 0."""
        self.used = True
        """Whether the session was used since the last keep-alive. It has no rest then, and accepts none."""
        self.is_idle = False
        """Whether the session has had a rest since its last use."""
        self.round_trip = math.inf
        """Shortest time that an answer has taken."""
        self.deferred_until = time.monotonic() + welcome.defer_millis / 1000
        """End of the time in which other sessions still return to the leader."""
        self._idle_from = math.inf  # first nonce whose answer may begin a rest
        self._answers, self._awaits_answer = _ACTIVE_ANSWERS, False
        self._settings, self._session, self._main, self._welcome = settings, session, main, welcome
        self._interval = min(0.5, session.grace / 4)
        self._confirm = 0.0
        self._sent_at = self._own_answer_at = float("-inf")
        self._open_at = now + self._interval  # a short-lived process needs no second connection
        # Behind a balancer, only a relay is certain to lead to the same node.
        leader = [each.address for each in welcome.members if each.node == welcome.node and welcome.relays]
        self._routes = [main.route, *(Route(each, main.route.entry) for each in leader if each != main.route.address)]

    def notice(self, notice: pb.Notice) -> None:
        self._confirm = min(self._session.ttl / 5, notice.confirm_millis / 1000)

    def is_silent(self, now: float) -> bool:
        return now - self.answered_at > min(1.2, self._session.grace * 0.6) + 2 * self._confirm

    def is_dropped(self, now: float) -> bool:
        """Returns whether only the session's connection has failed. A silent leader answers on neither."""
        is_late = now - self.bytes_at > self._session.grace * 0.75 + self._confirm
        return is_late and self._welcome.sends_notices and now - self.answered_at < 1.4 * self._interval + self._confirm

    @property
    def due(self) -> float:
        """Time of the next keep-alive, by `time.monotonic`."""
        return self.rest_end or self._sent_at + self._interval * 0.75

    def use(self) -> None:
        """Ends a rest, and declines those that are on their way. It must precede each request, unless `used` is set."""
        self.used, self.is_idle, self._idle_from = True, False, math.inf
        self._session.end_rest()
        if self.rest_end:
            self._sent_at, self.rest_end = min(self.rest_end, time.monotonic()), 0.0

    def tick(self, now: float, awaits_results: bool = False) -> None:
        sent_at = time.monotonic()
        if sent_at < self.due:
            return
        self._sent_at, nonce = sent_at, int(sent_at * 1e6)
        if not self.used:
            self._idle_from = min(self._idle_from, nonce)
        needs_own = awaits_results or self._awaits_answer or self._answers >= _ACTIVE_ANSWERS
        is_deferred = sent_at < self.deferred_until and self._main.wire.traffic < _QUIET_BYTES
        self.used, self.rest_end, self._awaits_answer = False, 0.0, True
        if needs_own and not is_deferred and now >= self._open_at:
            self.close()
            self._open_at = now + 3 + self._confirm
            route = self._routes.pop(0)
            self._routes.append(route)
            with contextlib.suppress(OSError, ValueError):  # the session's connection has the keep-alives meanwhile
                self.stream = Stream(self._settings, route, "Sessions/KeepAlive", pb.KeepAliveAnswer, self._main.wire)
        if self.stream:
            self.stream.send(pb.SessionKeepAlive(session=self._welcome.session, nonce=nonce).SerializeToString())
            self.serve(now)
        if now - min(self._own_answer_at, self.bytes_at) >= self._interval:
            keep_alive = pb.KeepAlive(nonce=nonce, idle=nonce >= self._idle_from)
            self._main.send(pb.ClientFrame(keep_alive=keep_alive).SerializeToString())

    def probe(self) -> None:
        """Sends a keep-alive over the session's connection alone, after the client has left it."""
        if (sent_at := time.monotonic()) >= self.due and self._main.queued == self._main.written:
            self._sent_at = sent_at
            self._main.send(pb.ClientFrame(keep_alive=pb.KeepAlive(nonce=int(sent_at * 1e6))).SerializeToString())

    def serve(self, now: float) -> None:
        """Reads and writes the second connection."""
        if stream := self.stream:
            for answer in stream.receive():
                self.answered(answer, now)
                self._own_answer_at, self._open_at = now, now + 3 + self._confirm
            stream.flush()
            if stream.failure:
                self.close()

    def answered(self, answer: pb.KeepAliveAnswer, now: float) -> None:
        self.answered_at, self._awaits_answer = now, False
        self._answers += 1
        start = min(answer.nonce / 1e6, self._sent_at)
        self.round_trip = min(self.round_trip, time.monotonic() - start)
        if answer.rest_millis and answer.nonce >= self._idle_from:
            start = self.rest_end = start + answer.rest_millis / 1000
            self._answers, self._open_at, self.is_idle = 0, now, True
            self.close()
        self._session.confirmed(start)

    def close(self) -> None:
        if self.stream:
            self.stream.close()
        self.stream, self._own_answer_at = None, float("-inf")
