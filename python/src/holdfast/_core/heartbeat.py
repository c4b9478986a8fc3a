# SPDX-License-Identifier: Apache-2.0
"""Keep-alives for one connection to the leader, and the timers that decide when to leave it."""

from __future__ import annotations

import contextlib
import time

from holdfast._core import pb
from holdfast._core.session import Session
from holdfast._core.settings import Settings
from holdfast._core.stream import Stream
from holdfast._core.wire import Route


class Heartbeat:
    """Sends keep-alives on a second connection, where they do not wait behind data, and on the session's own.

    The nonce is the time of sending, so the answer contains the start of the lease.
    """

    def __init__(self, settings: Settings, session: Session, main: Stream, welcome: pb.Welcome, now: float) -> None:
        self.stream: Stream | None = None
        self.answered_at = self.bytes_at = now
        """Times of the last answer on either connection, and of the last bytes on that of the session."""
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
        return bool(self._welcome.sends_notices) and now - self.bytes_at > self._session.grace * 0.75 + self._confirm

    @property
    def due(self) -> float:
        """Time of the next keep-alive, by `time.monotonic`."""
        return self._sent_at + self._interval * 0.75

    def tick(self, now: float) -> None:
        sent_at = time.monotonic()
        if sent_at < self.due:
            return
        self._sent_at, nonce = sent_at, int(sent_at * 1e6)
        if now >= self._open_at:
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
            self._main.send(pb.ClientFrame(keep_alive=pb.KeepAlive(nonce=nonce)).SerializeToString())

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
        self.answered_at = now
        self._session.confirmed(min(answer.nonce / 1e6, self._sent_at))

    def close(self) -> None:
        if self.stream:
            self.stream.close()
        self.stream, self._own_answer_at = None, float("-inf")
