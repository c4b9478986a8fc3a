# SPDX-License-Identifier: Apache-2.0
"""The responses of a watch, in order and once, from any node."""

from __future__ import annotations

import threading
import time
import weakref
from collections import deque
from collections.abc import Callable

from holdfast import errors
from holdfast._core import pb, polls, threads
from holdfast._core.keeper import CLOSED
from holdfast._core.link import Link
from holdfast._core.session import Session
from holdfast._core.stream import UNAUTHENTICATED, Stream
from holdfast._core.wire import Bell

_RENEW_SECONDS = 60.0
_STEP_SECONDS = 0.1
_SILENT_SECONDS = 3.0
_MAX_RESPONSE_BYTES = 256 << 20


class _Renewal:
    """Keeps a feed. It has no reference to its watch, so a watch that the program drops is collected."""

    def __init__(self, feed: pb.Feed) -> None:
        self._command, self._sent_at = pb.Command(subscribe=pb.Subscribe(feed=feed)), time.monotonic()

    def __call__(self, session: Session) -> None:
        if time.monotonic() - self._sent_at > _RENEW_SECONDS:
            self._sent_at = time.monotonic()
            session.submit(self._command)


class WatchStream:
    """A watch of a feed to which the caller has subscribed. It reads only during `next`, and so buffers little."""

    def __init__(
        self,
        link: Link,
        start: pb.StartWatch,
        bell: Bell | None = None,
        on_stall: Callable[[Exception], object] | None = None,
    ) -> None:
        """`on_stall` runs within `next`, while several attempts in a row get no response."""
        self._on_stall = on_stall
        self.wanted = 0
        """Revision that the node should report as soon as it can. Another thread sets it, and rings the bell."""
        self._bell, self._requested = bell, 0
        self.position: int = start.after
        self._link, self._start = link, start
        self._stream: Stream | None = None
        self._responses: deque[pb.WatchResponse] = deque()
        self._fragments = bytearray()
        self._attempts, self._leader = 0, ""
        self._pause = self._due = self._heard_at = 0.0
        self._closed = self._was_served = False
        self._adopt()

    def _adopt(self) -> None:
        """Lets the session thread of this process renew the feed."""
        self._keeper, self._reading, key = self._link.keeper, threading.Lock(), object()
        self._keeper.renewals[key] = _Renewal(self._start.feed)
        self._end_renewal = weakref.finalize(self, self._keeper.renewals.pop, key, None)

    def next(self, timeout: float | None = None) -> pb.WatchResponse | None:
        """Returns the next response, or None after `timeout` seconds or `close`. Raises the end of the watch."""
        deadline = time.monotonic() + (float("inf") if timeout is None else timeout)
        if self._keeper is not self._link.keeper and not self._closed:  # in a forked child
            self._leave()
            self._adopt()
            self._link.connect()
        while not self._closed:
            heard_at = self._heard_at  # while bytes arrive, the rest of a response may be in the socket already
            with self._reading:
                try:
                    response = self._step(max(0, min(_STEP_SECONDS, deadline - time.monotonic())))
                except BaseException:  # after an interrupt, only the position is certain
                    self._leave()
                    raise
            if self._closed:
                self.close()
            elif response is not None or time.monotonic() >= deadline + _STEP_SECONDS * (heard_at != self._heard_at):
                return response
        return None

    def _step(self, seconds: float) -> pb.WatchResponse | None:
        if self._link.closed:
            raise CLOSED()
        if not self._responses:
            if self._stream:
                self._receive(self._stream, seconds)
            elif time.monotonic() >= self._due:
                self._open()
            else:
                threads.sleep(seconds)
        while self._responses:
            response = self._responses.popleft()
            if response.HasField("ended"):
                has_more = self._was_served or self._attempts < len(self._keeper.search.for_watches())
                if response.ended.code == pb.RESOURCE_EXHAUSTED and has_more:  # the limit may be that of one node
                    self._leave()
                    return None
                raise errors.error_for(response.ended)
            if response.fragment:
                self._fragments += response.fragment
                if len(self._fragments) > _MAX_RESPONSE_BYTES:
                    raise errors.TooLargeError("A response of the watch exceeds 256 MiB. Read the state again.")
                if response.more:
                    continue
                response = pb.WatchResponse.FromString(bytes(self._fragments))
                self._fragments.clear()
            self.position, self._pause, self._was_served = response.through, 0, True
            return response
        return None

    def _open(self) -> None:
        if self._keeper.search.is_replaced():
            raise errors.OtherClusterError("Another cluster has replaced that of the watch. Connect a new client.")
        if self._on_stall and self._pause > _STEP_SECONDS:
            self._on_stall(errors.ClusterUnavailableError("No node answers on the connection of the watch."))
        returns = not self._pause and self._keeper.search.balancer()  # the last attempt was served
        if (leader := self._session_node()) != self._leader or returns:
            self._attempts, self._leader = 0, leader
        routes = self._keeper.search.for_watches()
        route = routes[self._attempts % len(routes)]
        self._attempts += 1
        self._requested = 0
        self._pause = min(0.5, 2 * self._pause + 0.02)
        self._due = time.monotonic() + self._pause
        request = pb.WatchRequest(start=self._start)
        request.start.after, request.start.cluster = self.position, self._link.cluster
        try:
            self._stream = Stream(self._link.settings, route, "Watches/Watch", pb.WatchResponse)
        except (OSError, ValueError):
            return
        self._stream.send(request.SerializeToString())
        self._stream.flush()
        self._heard_at = time.monotonic()

    def _receive(self, stream: Stream, seconds: float) -> None:
        if stream.failure:
            if stream.status == UNAUTHENTICATED and self._pause:  # an established watch tries a renewed token first
                raise errors.AuthenticationError(f"The cluster refused the credentials: {stream.failure}")
            self._leave()
            return
        poll = polls.new()
        if bell := self._bell:
            bell.armed = True
            poll.register(bell.reader, polls.READ)
        if self.wanted > max(self._requested, self.position):
            self._requested = self.wanted
            stream.send(pb.WatchRequest(progress={"revision": self._requested}).SerializeToString())
            stream.flush()
        stream.register(poll)
        ready = dict(poll.poll(seconds * 1000))
        if bell and ready.pop(bell.reader, 0):
            bell.drain()
        if ready:
            self._responses.extend(stream.receive())
            stream.flush()
            self._heard_at = time.monotonic()
        elif time.monotonic() - self._heard_at > _SILENT_SECONDS or self._session_node() != self._leader:
            self._leave()

    def _session_node(self) -> str:
        welcome = self._keeper.welcome
        return str(welcome.node) if welcome else ""

    def _leave(self) -> None:
        stream, self._stream = self._stream, None
        self._responses.clear()
        self._fragments.clear()
        if stream:
            stream.close()

    def close(self) -> None:
        """Ends the watch without blocking. A `next` of another thread returns within 0.1 s."""
        self._closed = True
        self._end_renewal()
        if self._reading.acquire(blocking=False):
            self._leave()
            self._reading.release()
