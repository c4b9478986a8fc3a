# SPDX-License-Identifier: Apache-2.0
"""gRPC calls over `h2`. The package `grpcio` is no option, because its forked children hang.

This module frames the data and counts the windows itself, because `h2` needs much of the time of a call for that.
All other frames pass through `h2`.
"""

from __future__ import annotations

import struct
from typing import Any
from urllib.parse import unquote

from google.protobuf.message import DecodeError
from h2 import events
from h2.connection import H2Connection
from h2.exceptions import H2Error
from h2.settings import SettingCodes

from holdfast._core import logs, polls
from holdfast._core.settings import Settings, split_address
from holdfast._core.wire import Route, Wire

UNAUTHENTICATED = "16"
_MAX_MESSAGE_BYTES = 64 << 20
_WINDOW_BYTES = 4 << 20
_ANNOUNCE_BYTES = _WINDOW_BYTES // 4
_FRAME_BYTES, _FIRST_WINDOW = 16_384, 65_535  # the defaults of HTTP/2
_PUSH_BYTES = 2 << 10
_HEAD = struct.Struct(">IBI")  # length and type, flags, stream
_HEAD_BYTES = _HEAD.size
_WHOLE = struct.Struct(">IxIxI")  # a DATA frame that is one message: length and type, stream, length of the message
_DATA, _WINDOW_UPDATE = 0, 8
_END_STREAM, _PADDED = 1, 8
_31_BITS = (1 << 31) - 1
_HTTP_CAUSES = {
    "404": "a proxy probably does not pass gRPC on",
    "413": "a proxy limits the size of requests",
    **dict.fromkeys(("502", "503", "504"), "a proxy probably cannot reach the node"),
}


class Stream:
    """One call with a connection of its own, for one thread. Its methods set `failure`, and do not raise or block."""

    def __init__(self, settings: Settings, route: Route, method: str, answer: Any, beside: Wire | None = None) -> None:
        """Begins the call, whose responses have the class `answer`. Raises OSError or ValueError."""
        self.route = route
        self.queued = self.written = 0
        """Bytes of all queued messages so far, and of those that the socket has taken."""
        self._settings, self._method, self._answer = settings, method, answer
        self._outgoing, self._incoming = bytearray(), bytearray()
        self._frames = self._partial = b""  # frames for the next flush; the start of a received frame
        self._unannounced = 0
        self._greeted = False
        self._connection_room = self._first_room = _FIRST_WINDOW
        self._http = H2Connection()
        self._http.initiate_connection()
        self._http.update_settings({SettingCodes.INITIAL_WINDOW_SIZE: _WINDOW_BYTES})
        self._http.increment_flow_control_window(_WINDOW_BYTES)
        self.begin()
        self.wire = Wire(settings, route, beside)

    def begin(self) -> None:
        """Begins another call on this connection, after one has ended with the status 0. Raises ValueError."""
        settings, route = self._settings, self.route
        self.failure = self.status = ""
        self._used = 0  # bytes of this call that the node has not added to the window again
        self._ends = False
        self._heads: dict[int, bytes] = {}  # for `push`, by the size of the data
        self._shapes: dict[int, tuple[bytes, bytes]] = {}  # for `skip`, by the size of the frame
        headers = {
            ":method": "POST",
            ":scheme": "https" if settings.uses_tls else "http",
            ":path": f"/holdfast.v1.{self._method}",
            ":authority": route.address,
            "content-type": "application/grpc",
            "te": "trailers",
        }
        for address in {route.address, route.entry}:
            if authorization := settings.authorization(split_address(address)[0]):
                headers["authorization"] = authorization
        before = logs.in_transport.set(True)
        try:
            self._id = self._http.get_next_available_stream_id()
            self._http.send_headers(self._id, list(headers.items()))
        except H2Error as error:
            self._fail(error)
        finally:
            logs.in_transport.reset(before)
        self._frames += self._http.data_to_send()

    def register(self, poll: polls.Poll) -> None:
        poll.register(self.wire.fileno(), polls.READ | polls.WRITE if self.wire.unsent else polls.READ)

    def send(self, message: bytes, last: bool = False) -> None:
        """Queues a message for `flush`. A unary call needs `last`."""
        size, self._ends = 5 + len(message), last
        self.queued += size
        if (
            self._outgoing
            or size > _FRAME_BYTES
            or size > self._connection_room
            or size > self._first_room - self._used
        ):
            self._outgoing += len(message).to_bytes(5, "big")
            self._outgoing += message
        else:
            self._frames += _WHOLE.pack(size << 8, self._id, size - 5) + message
            self._connection_room -= size
            self._used += size

    def flush(self) -> None:
        """Writes as much as flow control and the socket allow. Call it before each poll."""
        frames, self._frames = self._frames, b""
        try:
            self.wire.write(self._with_outgoing(frames) if self._outgoing or self._ends else frames)
            self.written = self.queued - len(self._outgoing) - len(self.wire.unsent)
        except (OSError, H2Error) as error:
            self._fail(error)

    def push(self, message: bytes) -> bool:
        """Does `send` and `flush`, with less code for a small message. Returns whether the socket has taken all."""
        size = 5 + len(message)
        fits = size <= self._connection_room and size <= self._first_room - self._used
        if not fits or size not in self._heads or self._frames or self.queued != self.written:
            if size <= _PUSH_BYTES:
                self._heads[size] = _WHOLE.pack(size << 8, self._id, size - 5)
            self.send(message)
            self.flush()
            return self.queued == self.written
        self._connection_room -= size
        self._used += size
        try:
            self.wire.write(self._heads[size] + message)
            if not self.wire.unsent:
                return True
        except OSError as error:
            self._fail(error)
        self.queued += size
        return False

    def _with_outgoing(self, earlier: bytes) -> bytes:
        outgoing, frames = self._outgoing, [earlier]
        while outgoing and (room := min(self._connection_room, self._first_room - self._used, _FRAME_BYTES)) > 0:
            size = min(room, len(outgoing))
            frames.append(_HEAD.pack(size << 8 | _DATA, 0, self._id) + outgoing[:size])
            del outgoing[:size]
            self._connection_room -= size
            self._used += size
        if self._ends and not outgoing:
            self._ends = False
            self._http.end_stream(self._id)
            frames.append(self._http.data_to_send())
        return b"".join(frames)

    def learn(self, size: int, before: bytes, after: bytes) -> None:
        """Lets `skip` recognize a message of `size` bytes that starts with `before`, a mark, and `after`."""
        self._shapes[_WHOLE.size + size] = _WHOLE.pack((5 + size) << 8, self._id, size) + before, after

    def skip(self, mark: bytes, limit: int) -> list[Any] | None:
        """Reads at most `limit` bytes. Returns None for one learned message with the mark, and else as `receive`."""
        try:
            data = self.wire.read(limit)
        except OSError as error:
            self._fail(error)
            return []
        size = len(data)
        if size in self._shapes and self._unannounced <= _ANNOUNCE_BYTES and not (self._partial or self._incoming):
            before, after = self._shapes[size]
            if data.startswith(before + mark + after):
                self._unannounced += size - _HEAD_BYTES
                return None
        return self.receive(data)

    def receive(self, data: bytes | None = None) -> list[Any]:
        """Returns the messages that have arrived, including the last ones before a failure. Reads if `data` is None."""
        messages: list[Any] = []
        try:
            if data is None:
                data = self.wire.read()
            size, head = len(data) - _HEAD_BYTES, data[: _WHOLE.size]
            if size < 5 or self._partial or self._incoming or head != _WHOLE.pack(size << 8, self._id, size - 5):
                self._parse(self._partial + data, messages)
            else:  # the usual case
                self._unannounced += size
                messages = [self._answer.FromString(data[_WHOLE.size :])]
            if self._unannounced > _ANNOUNCE_BYTES:
                for each in (0,) if self.failure else (0, self._id):
                    self._frames += _HEAD.pack(4 << 8 | _WINDOW_UPDATE, 0, each) + self._unannounced.to_bytes(4, "big")
                self._unannounced = 0
        except (OSError, H2Error, DecodeError) as error:
            self._fail(error)
            if not self._greeted:
                self.failure += " (is it a client port, and do both sides agree on TLS? Is limits.connections reached?)"
        return messages

    def _parse(self, data: bytes, messages: list[Any]) -> None:
        at = 0
        while (start := at + _HEAD_BYTES) <= len(data):
            head, flags, stream = _HEAD.unpack_from(data, at)
            size, kind, stream = head >> 8, head & 255, stream & _31_BITS
            if size > _FRAME_BYTES:
                line = data[at : at + 100].partition(b"\r")[0] if data.startswith(b"HTTP/", at) else b""
                raise ConnectionError("the answer is not HTTP/2" + (f", but {repr(line)[1:]}" if line else ""))
            if (end := start + size) > len(data):
                break
            if kind == _DATA and stream == self._id:
                self._unannounced += size
                body = data[start:end]
                if flags & _PADDED:
                    if not body or body[0] >= size:
                        raise ConnectionError("the padding of a frame exceeds its length")
                    body = body[1 : size - body[0]]
                self._split(body, messages)
                if flags & _END_STREAM:
                    self._fail("the node ended the call")
            elif kind == _WINDOW_UPDATE and size == 4:
                more = int.from_bytes(data[start:end], "big") & _31_BITS
                self._connection_room += more if stream == 0 else 0
                self._used -= more if stream == self._id else 0
            else:
                self._pass_on(data[at:end])
            at = end
        self._partial = data[at:]

    def _pass_on(self, frame: bytes) -> None:
        before = logs.in_transport.set(True)
        try:
            for event in self._http.receive_data(frame):
                self._control(event)
        finally:
            logs.in_transport.reset(before)
        self._first_room = self._http.remote_settings.initial_window_size
        self._frames += self._http.data_to_send()

    def _split(self, data: bytes, messages: list[Any]) -> None:
        incoming = self._incoming
        incoming += data
        while len(incoming) >= 5:
            end = 5 + int.from_bytes(incoming[:5], "big")
            if end > _MAX_MESSAGE_BYTES:
                raise ConnectionError("the answer is not an uncompressed gRPC message of at most 64 MiB")
            if len(incoming) < end:
                return
            messages.append(self._answer.FromString(bytes(incoming[5:end])))
            del incoming[:end]

    def _control(self, event: events.Event) -> None:
        self._greeted = True
        if isinstance(event, events.ResponseReceived | events.TrailersReceived):
            headers = {name: unquote(value) for name, value in event.headers}
            if b"grpc-status" in headers:
                self.status = headers[b"grpc-status"]
                self._fail(f"{headers.get(b'grpc-message', 'the call has ended')} (gRPC status {self.status})")
            elif (status := headers.get(b":status", "200")) != "200":
                raise ConnectionError(
                    f"HTTP status {status}: {_HTTP_CAUSES.get(status, 'this is no answer of a node')}"
                )
            elif not (kind := headers.get(b"content-type", "application/grpc")).startswith("application/grpc"):
                raise ConnectionError(f"HTTP status 200 with {kind[:100]!r}: {_HTTP_CAUSES['404']}")
        elif isinstance(event, events.StreamReset):
            self._fail(f"the stream was reset with {getattr(event.error_code, 'name', event.error_code)}")
        elif isinstance(event, events.StreamEnded | events.ConnectionTerminated):
            self._fail("the node ended the call")

    def _fail(self, reason: object) -> None:
        self.failure = self.failure or str(reason) or repr(reason)

    def close(self) -> None:
        self.wire.close()
