# SPDX-License-Identifier: Apache-2.0
"""Stale reads, which any node answers without a session."""

from __future__ import annotations

import itertools
import time

from holdfast import errors
from holdfast._core import pb, polls, threads
from holdfast._core.keeper import CLOSED, Keeper
from holdfast._core.settings import Settings
from holdfast._core.stream import UNAUTHENTICATED, Stream
from holdfast._core.wire import Route

_ANSWER_SECONDS = 2.0
_AVOID_SECONDS = 30.0
_BUSY_SECONDS = 0.025
_OK, _BUSY = "0", "8"


class StaleReads:
    """Asks the nodes in turn, in the caller's thread. Keeps one idle connection to each. Thread-safe."""

    def __init__(self, settings: Settings, keeper: Keeper) -> None:
        self._settings, self._keeper = settings, keeper
        self._idle: dict[Route, Stream] = {}
        self._avoid_until: dict[Route, float] = {}
        self._turns = itertools.count()

    def read(self, query: pb.Query) -> pb.StaleReadAnswer:
        """Blocks for the first usable answer, or raises its refusal. Asks busy nodes again for 2 s."""
        request, start = pb.StaleReadRequest(query=query).SerializeToString(), time.monotonic()
        routes = self._keeper.search.for_reads()
        first = next(self._turns) % len(routes)
        routes = routes[first:] + routes[:first] + self._keeper.search.reserve()
        routes.sort(key=lambda each: self._avoid_until.get(each, 0) > start)
        reasons: dict[Route, str] = {}
        statuses = set()
        while routes:
            if self._keeper.close_by:
                raise CLOSED()
            route = routes.pop(0)
            read, status, reasons[route] = self._ask(route, request)
            statuses.add(status)
            if status == _BUSY and time.monotonic() - start < _ANSWER_SECONDS:
                routes.append(route)
                threads.sleep(_BUSY_SECONDS)
            elif read is None:
                self._avoid_until[route] = time.monotonic() + _AVOID_SECONDS
            elif read.cluster != self._keeper.cluster:
                reasons[route] = f"a node of another cluster answers, {read.cluster}"
            elif not read.HasField("age_nanos") or read.answer.refused.code == pb.NO_SUCH_OBJECT:
                reasons[route] = "the node has not caught up"
            elif read.answer.HasField("refused"):
                raise errors.error_for(read.answer.refused)
            else:
                return read
        error = errors.AuthenticationError if UNAUTHENTICATED in statuses else errors.ClusterUnavailableError
        report = "; ".join(f"{route}: {reason}" for route, reason in reasons.items())
        raise error(f"No node has answered the stale read. At each address: {report}.")

    def _ask(self, route: Route, request: bytes, reuses: bool = True) -> tuple[pb.StaleReadAnswer | None, str, str]:
        """Returns the answer, the gRPC status, and the reason if there is no answer."""
        stream = idle = self._idle.pop(route, None) if reuses else None
        answers, deadline = [], time.monotonic() + _ANSWER_SECONDS
        try:
            if stream:
                stream.begin()
            else:
                stream = Stream(self._settings, route, "Admin/StaleRead", pb.StaleReadAnswer)
            stream.send(request, last=True)
            stream.flush()
            while not stream.failure and (left := deadline - time.monotonic()) > 0:
                stream.register(poll := polls.new())
                poll.poll(left * 1000)
                answers += stream.receive()
                stream.flush()
            status, failure = stream.status, stream.failure
            if status == _OK and self._idle.setdefault(route, stream) is stream:
                stream = None
        except (OSError, ValueError) as error:
            return None, "", str(error)
        finally:
            if stream:
                stream.close()
            if self._keeper.close_by:
                self.close()
        if idle and failure and not status:  # the node may have closed the idle connection
            return self._ask(route, request, reuses=False)
        return answers[0] if answers else None, status, failure or "no answer"

    def close(self) -> None:
        for route in self._idle.copy():
            if stream := self._idle.pop(route, None):
                stream.close()
