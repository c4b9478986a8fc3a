# SPDX-License-Identifier: Apache-2.0
"""Lends the connection of an idle session to a caller. This saves two switches between threads."""

from __future__ import annotations

import itertools
import threading
from typing import Any

from holdfast._core import polls
from holdfast._core.call import WAIT, Call
from holdfast._core.ledger import Ledger, command_request, nest, query_request
from holdfast._core.stream import Stream
from holdfast._core.wire import Bell

LOAN_SECONDS = 0.1
"""Time after which the session thread takes an unused connection back."""
_ANSWER_MILLIS = 50
_RETURN_STEPS, _STEP_SECONDS = 5, 0.1
_ids = itertools.count(1 << 62)  # above those of the ledger


class Loan:
    """A caller touches only the stream. So after an interrupt at any point, a new connection repairs everything.

    A caller records its command with one assignment before it writes. The ledger adopts the last such record.
    """

    def __init__(self, stream: Stream, bell: Bell, ledger: Ledger) -> None:
        self.frames: list[Any] = []
        """Frames that a caller has received for the session thread."""
        self.answered_at = 0.0
        """Start of the last call that this loan has finished, or 0."""
        self._stream, self._bell, self._ledger = stream, bell, ledger
        self._readable = stream.wire.fileno(), polls.READ
        self._open = self._torn = self._revoked = False
        self._last: tuple[Call, int, bytes] | None = None
        self._mutex = threading.Lock()
        self._mutex.acquire()
        self._poll = polls.new()
        self._poll.register(*self._readable)
        self._poll.register(bell.reader, polls.READ)  # the request of another thread must not wait

    def lend(self) -> None:
        self._open, self.answered_at, self.frames = True, 0.0, []
        self._mutex.release()

    def take_back(self) -> bool:
        """Blocks briefly, and returns whether the stream is usable. A signal handler may keep the caller for long."""
        self._open = False
        # A held GIL counts as one step.
        self._revoked = not any(self._mutex.acquire(timeout=_STEP_SECONDS) for _ in range(_RETURN_STEPS))
        last, self._last = self._last, None
        if last:
            self._ledger.adopt(*last)
        return not (self._revoked or self._torn)

    def run(self, call: Call) -> bool:
        """Sends a request in the caller's thread, and may finish it. Returns False if the caller must post it."""
        if not (self._open and self._mutex.acquire(False)):
            return False
        try:
            if not self._open or self._torn or call.session.inbox or (self._last and not self._last[0].done()):
                return False  # a request follows the earlier commands
            return self._query(call) if call.sort > WAIT else self._command(call)
        finally:
            self._mutex.release()

    def _query(self, call: Call) -> bool:
        self._torn = True
        call.number, call.sent_on = next(_ids), self._stream
        if not self._exchange(call, call.number, query_request(call)):
            call.session.post(call)  # with the mutex, so that the ledger has it before its answer is read
        return True

    def _command(self, call: Call) -> bool:
        last = self._last
        number, acknowledged = (last[1] + 1, [last[1]]) if last else self._ledger.next_command()
        request = command_request(call.body, number, acknowledged)
        self._torn = True
        self._last = call, number, request
        if self._revoked:  # the ledger has either adopted the call, and ignores its post, or uses its number again
            return False
        if not self._exchange(call, number, request):
            self._bell.ring()
        return True

    def _exchange(self, call: Call, number: int, request: bytes) -> bool:
        """Returns whether the call is done. Otherwise it ends the loan."""
        stream = self._stream
        stream.send(nest(2, nest(1, request)))
        stream.flush()
        self._torn = False
        while stream.queued == stream.written and self._readable in self._poll.poll(_ANSWER_MILLIS):
            self._torn = True
            frames = stream.receive()
            if len(frames) == 1 and self._finish(call, number, frames[0].results.results):
                self.answered_at, self._torn = call.started, False
                return True
            self.frames += frames
            self._torn = False
            if stream.failure or not self._open or not all(each.HasField("keep_alive") for each in frames):
                break
        self._open = False
        return False

    def _finish(self, call: Call, number: int, results: Any) -> bool:
        if len(results) != 1 or (result := results[0]).id != number:
            return False
        if call.sort > WAIT:
            call.settle(result.answer)
            return True
        outcome = result.outcome
        # The ledger must acknowledge a returnable outcome first. No caller may get a grant of an expired lease.
        if not result.HasField("outcome") or outcome.done.HasField("returnable") or call.session.ended:
            return False
        call.settle(outcome)
        return True
