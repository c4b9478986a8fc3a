# SPDX-License-Identifier: Apache-2.0
"""Lends the connection of an idle session to a caller that reads. This saves two switches between threads."""

from __future__ import annotations

import itertools
import select
import threading
from typing import Any

from holdfast._core.call import Call
from holdfast._core.ledger import nest, query_request
from holdfast._core.stream import Stream
from holdfast._core.wire import Bell

LOAN_SECONDS = 0.02
"""Time for which the session thread does not read, and for which a caller waits before it leaves its query to it."""
_RETURN_STEPS, _STEP_SECONDS = 5, 0.1
_ids = itertools.count(1 << 62)  # above those of the ledger


class Loan:
    """A caller touches only the stream. So after an interrupt at any point, a new connection repairs everything."""

    def __init__(self, stream: Stream, bell: Bell) -> None:
        self.frames: list[Any] = []
        """Frames that a caller has received for the session thread."""
        self.answered = False
        self._stream, self._socket = stream, stream.wire.fileno()
        self._open = self._torn = False
        self._mutex = threading.Lock()
        self._mutex.acquire()
        self._poll = select.poll()
        self._poll.register(self._socket, select.POLLIN)
        self._poll.register(bell.reader, select.POLLIN)  # the request of another thread must not wait

    def lend(self) -> None:
        self._open, self.answered, self.frames = True, False, []
        self._mutex.release()

    def take_back(self) -> bool:
        """Blocks briefly, and returns whether the stream is usable. A signal handler may keep the caller for long."""
        self._open = False
        for _ in range(_RETURN_STEPS):  # a held GIL counts as one step
            if self._mutex.acquire(timeout=_STEP_SECONDS):
                return not self._torn
        return False

    def run(self, call: Call) -> bool:
        """Finishes or posts a query in the caller's thread. Returns False, and does nothing, unless the loan is on."""
        if not (self._open and self._mutex.acquire(False)):
            return False
        try:
            if not self._open or self._torn or call.session.inbox:  # a query follows the earlier commands
                return False
            if not self._ask(call):
                self._open = False
                call.session.post(call)  # with the mutex, so that the ledger has it before its answer is read
            return True
        finally:
            self._mutex.release()

    def _ask(self, call: Call) -> bool:
        stream, self._torn = self._stream, True
        call.number, call.sent_on = next(_ids), stream
        stream.send(nest(2, nest(1, query_request(call))))
        stream.flush()
        self._torn = False
        if stream.queued != stream.written or self._socket not in dict(self._poll.poll(LOAN_SECONDS * 1000)):
            return False
        self._torn = True
        frames = stream.receive()
        results = frames[0].results.results if len(frames) == 1 else []
        if is_answer := len(results) == 1 and results[0].id == call.number:
            self.answered = True
            call.finish(results[0].answer)
        else:
            self.frames += frames
        self._torn = False
        return is_answer
