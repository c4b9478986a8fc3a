# SPDX-License-Identifier: Apache-2.0
"""Makes each command of a session take effect once: sequences, the window, resending and acknowledgements."""

from __future__ import annotations

from collections import deque
from functools import partial
from typing import Any

from holdfast._core import pb
from holdfast._core.call import COMMAND, CURSOR_QUERY, OPEN, WAIT, Call, Failure
from holdfast._core.cuts import Cuts
from holdfast._core.fields import nest as nest
from holdfast._core.fields import varint
from holdfast._core.session import Session
from holdfast._core.stream import Stream
from holdfast.errors import CursorLostError, ResourceExhaustedError, TooLargeError, WaitCancelledError

_FRAME_BYTES = 64 << 10
_FRAME_REQUESTS = 1024
_BACKLOG_BYTES = 256 << 10
_ACKNOWLEDGEMENTS = 1000
_WITHDRAWN = partial(WaitCancelledError, "The call was cancelled before it was sent.")
_CURSOR_LOST = partial(CursorLostError, "The cursor was closed with its connection. Read again.")


def command_request(body: bytes, sequence: int, acknowledged: list[int]) -> bytes:
    """Makes a Request of a serialized command. The concatenation of two messages has the fields of both."""
    numbers = b"\x08" + varint(sequence)
    for each in acknowledged:
        numbers += b"\x10" + varint(each)  # each parser also accepts a packed field in this form
    return nest(1, body + numbers)


def query_request(call: Call) -> bytes:
    return nest(2, call.body + pb.Query(id=call.number).SerializeToString())


class Ledger:
    """The requests of one session. Only the session thread uses it."""

    def __init__(self, session: Session, max_queued: int) -> None:
        self.session = session
        self.unsent: deque[Call] = deque()
        self.cuts = Cuts()
        self._max_queued = max_queued
        self._held: deque[Call] = deque()  # waits that leave the rest of the window to releases
        self._again: deque[bytes] = deque()
        self._commands: dict[int, Call] = {}
        self._queries: dict[int, Call] = {}
        self._sequence = self._query_id = 0
        self._in_window = self._waits_in_window = 0
        self._window = self._wait_window = self._max_request = 0
        self._received: list[int] = []  # the next command acknowledges these
        self._unconfirmed: deque[tuple[int, int]] = deque()  # returnable outcome, last command before its Acknowledge
        self._results: deque[tuple[int, list[tuple[Call, Any]]]] = deque()  # each waits for a position of the stream
        self._sealed = False
        self._stream: Stream | None = None

    def is_idle(self) -> bool:
        return not (self._commands or self._queries or self.unsent or self._held or self._again or self._results)

    def take(self, now: float) -> None:
        """Takes the requests and cancellations that callers have posted."""
        inbox = self.session.inbox
        for _ in range(len(inbox)):
            call, cancels = inbox.popleft()
            if cancels:
                self._cancel(call)
            elif call.number and call.sort <= WAIT:
                continue  # adopted
            elif call.sent_on and call.sent_on is self._stream:
                call.body = query_request(call)
                self._enter_window(call)
                self._queries[call.number] = call
            elif len(self._held) * (call.sort == WAIT) + len(self.unsent) >= self._max_queued:
                call.finish(failure=self._exhausted)
            else:
                call.queued_at = now
                self.unsent.append(call)

    def next_command(self) -> tuple[int, list[int]]:
        """Returns the sequence and the acknowledgements of the next command. The holder of a loan may call it."""
        return self._sequence + 1, self._received[:_ACKNOWLEDGEMENTS]

    def adopt(self, call: Call, number: int, request: bytes) -> None:
        """Continues after the last command of a loan. The earlier ones are done and acknowledged."""
        del self._received[:_ACKNOWLEDGEMENTS]
        if call.done() or number > self._sequence + 1:
            self._unconfirmed.clear()
        call.number = self._sequence = number
        if call.done():
            self._received.append(number)
            call.retire()
        else:
            call.body, self._commands[number] = request, call
            self._enter_window(call)

    def _exhausted(self) -> Exception:
        error = ResourceExhaustedError(f"{self._max_queued} calls wait to be sent. Wait until some are complete.")
        error.bound = "max_queued"
        return error

    def _cancel(self, call: Call) -> None:
        if not call.number and not call.done():
            call.withdrawn = True
            call.finish(failure=_WITHDRAWN)
        elif self._commands.get(call.number) is call:
            cancel = pb.Command(cancel=pb.Cancel(sequence=call.number))
            self.unsent.append(Call(self.session, COMMAND, cancel.SerializeToString()))

    def attach(self, stream: Stream, welcome: pb.Welcome) -> None:
        """Continues on a new stream."""
        self._stream = stream
        self._window = max(1, welcome.max_in_flight)
        self._wait_window = max(1, self._window - max(1, self._window // 8))
        self._max_request = welcome.max_frame_bytes - welcome.max_frame_bytes // 64
        self._acknowledge_again(stream)
        unreceived = [call for number, call in self._commands.items() if number > welcome.last_sequence]
        if culprit := self.cuts.culprit([*unreceived, *self._queries.values()]):
            self._give_up(*culprit)
        self._again = deque(
            call.body if number > welcome.last_sequence else nest(3, pb.Recall(sequence=number).SerializeToString())
            for number, call in self._commands.items()
        )
        for call in list(self._queries.values()):
            if call.sort == CURSOR_QUERY:
                self._leave_window(self._queries.pop(call.number))
                call.finish(failure=_CURSOR_LOST)
            else:
                self._again.append(call.body)

    def _give_up(self, call: Call, failure: Failure) -> None:
        """Ends a call and keeps the session: the cluster refuses an empty command, which fills the sequence."""
        if call.sort > WAIT:
            self._leave_window(self._queries.pop(call.number))
            call.finish(failure=failure)
        else:
            acknowledged = pb.Request.FromString(call.body).command.acknowledged
            call.body, call.given_up = command_request(b"", call.number, acknowledged), failure

    def send(self, stream: Stream) -> None:
        """Sends requests until the window or the stream is full."""
        while (self.unsent or self._again or self._held) and stream.queued - stream.written < _BACKLOG_BYTES:
            requests: list[bytes] = []
            size = 0
            while len(requests) < _FRAME_REQUESTS and (request := self._next()):
                size += len(request)
                if requests and size > _FRAME_BYTES:
                    self._again.appendleft(request)
                    break
                requests.append(nest(1, request))
            if not requests:
                return
            stream.send(nest(2, b"".join(requests)))
            stream.flush()

    def _next(self) -> bytes | None:
        if self._again:
            return self._again.popleft()
        while self._in_window < self._window:
            may_wait = self._waits_in_window < self._wait_window
            source = self._held if self._held and may_wait else self.unsent
            if not source:
                break
            call = source.popleft()
            if call.done():
                continue
            if call.sort == OPEN:
                call.finish(pb.Answer())
            elif len(call.body) > self._max_request:
                text = f"This call has {len(call.body)} bytes; the cluster takes {self._max_request}. Split it."
                call.finish(failure=partial(TooLargeError, text))
            elif call.sort == WAIT and not may_wait:
                self._held.append(call)
            else:
                return self._number(call)
        return None

    def _number(self, call: Call) -> bytes:
        self._enter_window(call)
        if call.sort > WAIT:
            call.number = self._query_id = self._query_id + 1
            self._queries[call.number] = call
            call.body = query_request(call)
        else:
            call.number = self._sequence = self._sequence + 1
            self._commands[call.number] = call
            call.body = command_request(call.body, call.number, self._received[:_ACKNOWLEDGEMENTS])
            del self._received[:_ACKNOWLEDGEMENTS]
        return call.body

    def _enter_window(self, call: Call) -> None:
        call.in_window = True
        self._in_window += 1
        self._waits_in_window += call.sort == WAIT

    def _leave_window(self, call: Call) -> None:
        if call.in_window:
            call.in_window = False
            self._in_window -= 1
            self._waits_in_window -= call.sort == WAIT

    def receive(self, stream: Stream, results: pb.Results) -> None:
        """Stores results for `deliver`, and acknowledges the returnable ones. Ignores duplicates."""
        finished, answered, returnable = [], [], []
        for result in results.results:
            case, number = result.WhichOneof("result"), result.id
            call = (self._queries if case == "answer" else self._commands).get(number)
            if call is None or case is None:
                continue
            self._leave_window(call)
            if case == "answer":
                answered.append((self._queries.pop(number), result.answer))
            elif case == "outcome":
                outcome = result.outcome
                if not outcome.done.HasField("returnable"):
                    self._received.append(number)
                elif self._sealed:
                    continue  # the end of the session takes it back
                else:
                    returnable.append(number)
                while self._unconfirmed and self._unconfirmed[0][1] < number:
                    self._unconfirmed.popleft()
                finished.append((self._commands.pop(number), outcome))
        if returnable:
            self._acknowledge(stream, returnable)
        # The answers of an entry precede its outcomes. But a reader's next call must follow the return of a grant.
        self._results.append((stream.queued if returnable else 0, finished + answered))

    def _acknowledge(self, stream: Stream, sequences: list[int]) -> None:
        self._unconfirmed.extend((each, self._sequence) for each in sequences)
        for start in range(0, len(sequences), _ACKNOWLEDGEMENTS):
            some = pb.Acknowledge(sequences=sequences[start : start + _ACKNOWLEDGEMENTS])
            stream.send(nest(2, nest(1, nest(4, some.SerializeToString()))))

    def _acknowledge_again(self, stream: Stream) -> None:
        sequences = self.unconfirmed()
        self._unconfirmed.clear()
        self._acknowledge(stream, sequences)

    def unconfirmed(self) -> list[int]:
        """Returns the returnable outcomes whose acknowledgements may not have been applied."""
        return [sequence for sequence, _ in self._unconfirmed]

    def deliver(self, written: float = float("inf")) -> None:
        """Passes results to their callers, once the socket has their acknowledgements."""
        while self._results and self._results[0][0] <= written:
            for call, result in self._results.popleft()[1]:
                call.finish(result)

    def close(self, stream: Stream) -> bool:
        """Sends Close and returns True, unless requests must be sent before."""
        if self.unsent or self._again or self._results or self.session.inbox:  # a result may be given back
            return False
        self._sealed = True
        self._acknowledge_again(stream)
        stream.send(pb.ClientFrame(close=pb.Close()).SerializeToString())
        return True

    def reject(self, failure: Failure, queued_before: float = float("inf")) -> None:
        """Fails requests that wait for the session to open."""
        while self.unsent and self.unsent[0].queued_at <= queued_before:
            self.unsent.popleft().finish(failure=failure)

    def end(self, failure: Failure) -> None:
        """Fails all requests without a result, and all later ones."""
        self.session.end(failure)
        self.deliver()
        for call in (*self._commands.values(), *self._queries.values(), *self._held, *self.unsent):
            call.finish(failure=failure)
