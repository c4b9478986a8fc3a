# SPDX-License-Identifier: Apache-2.0
"""Lends the connection of an idle session to a caller. This saves two switches between threads."""

from __future__ import annotations

import itertools
import os
import threading
import time
from typing import Any

from holdfast._core import pb, polls
from holdfast._core.call import COMMAND, WAIT, Call
from holdfast._core.fields import varint
from holdfast._core.ledger import Ledger, command_request, nest, query_request
from holdfast._core.stream import Stream
from holdfast._core.wire import Bell

LOAN_SECONDS = 0.1
"""Time after which the session thread takes an unused connection back."""
_ANSWER_MILLIS = 50
_RETURN_STEPS, _STEP_SECONDS = 5, 0.1
_REPLY_MARGIN_BYTES = 256  # a reply has the previous value, and a small buffer needs no `malloc`
_LEARNED_BYTES = 2 << 10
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
        self._session, self._process, self._connected_until = ledger.session, os.getpid(), 0.0
        self._spare: Call | None = None  # stands for one `write` after another, until one of them needs it
        self._written = Call(self._session, COMMAND, b"")  # stands for each finished `write`
        self._written.settle(None)
        self._readable = stream.wire.fileno(), polls.READ
        self._open = self._torn = self._revoked = False
        self._last: tuple[Call, int, bytes] | None = None
        self._mutex = threading.Lock()
        self._mutex.acquire()
        self._poll = polls.new()
        self._poll.register(*self._readable)
        self._poll.register(bell.reader, polls.READ)  # the request of another thread must not wait

    def lend(self) -> None:
        self._connected_until = self._session.connected_until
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

    def write(self, command: bytes, waits: bool) -> bool:
        """Runs a command that takes nothing returnable, and discards its reply. Raises as `Call.result` does.

        This is a shortcut for `Session.send_bytes` after another command of this loan. The processor's caches are cold
        after each round trip, so it reuses one call and parses no known reply. Returns False if it has sent nothing.
        """
        session, stream, now, call = self._session, self._stream, time.monotonic(), None
        if now >= self._connected_until or len(command) > session.direct_bytes or self._process != os.getpid():
            return False
        if not (self._open and self._mutex.acquire(False)):
            return False
        try:
            try:
                last = self._last
                if not self._open or self._torn or session.inbox or last is None or not last[0]._done:
                    return False
                spare, self._spare = self._spare, None
                call = spare or Call(session, COMMAND, b"")
                call.sort, call.body = WAIT if waits else COMMAND, command
                call.started = session.awaited_at = now
                number = last[1] + 1
                sequence = varint(number)
                request = nest(1, command + b"\x08" + sequence + b"\x10" + varint(last[1]))
                self._torn = True
                self._last = call, number, request
                if self._revoked:  # see `_command`
                    session.post(call)
                else:
                    is_sent = stream.push(nest(2, nest(1, request)))
                    self._torn = False
                    frames: list[Any] | None = []
                    if is_sent and self._poll.poll(_ANSWER_MILLIS):
                        self._torn = True
                        frames = stream.skip(sequence, len(request) + _REPLY_MARGIN_BYTES)
                    if frames is None:
                        self._last = self._written, number, b""
                        spare, call = call, None  # an interrupt must not cancel the next user of the spare call
                        self._spare, self.answered_at, self._torn = spare, now, False
                        return True
                    if not self._await(call, number, frames):
                        self._bell.ring()
            finally:
                self._mutex.release()
        except BaseException:
            if call:
                call.interrupt()
            raise
        self._learn(sequence, call.result())
        return True

    def _learn(self, sequence: bytes, reply: pb.Reply) -> None:
        """Lets the stream recognize a frame whose only result is a reply of the same size."""
        if (size := reply.ByteSize()) <= _LEARNED_BYTES:
            outcome = nest(2, nest(1, bytes(size)))
            frame = nest(2, nest(1, b"\x08" + sequence + outcome))
            self._stream.learn(len(frame), frame.removesuffix(sequence + outcome), outcome[: len(outcome) - size])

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
        self._stream.send(nest(2, nest(1, request)))
        self._stream.flush()
        return self._await(call, number, [])

    def _await(self, call: Call, number: int, frames: list[Any]) -> bool:
        """Takes the frames that have arrived so far. Returns whether the call is done. Otherwise it ends the loan."""
        stream = self._stream
        while len(frames) != 1 or not self._finish(call, number, frames[0].results.results):
            self.frames += frames
            self._torn = False
            if (
                stream.failure
                or not self._open
                or (frames and not all(each.HasField("keep_alive") for each in frames))
                or stream.queued != stream.written
                or self._readable not in self._poll.poll(_ANSWER_MILLIS)
            ):
                self._open = False
                return False
            self._torn = True
            frames = stream.receive()
        self.answered_at, self._torn = call.started, False
        return True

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
