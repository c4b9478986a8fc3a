# SPDX-License-Identifier: Apache-2.0
"""gRPC calls over `h2`. The package `grpcio` is no option, because its forked children hang."""

from __future__ import annotations

import logging
import select
import threading
from typing import Any
from urllib.parse import unquote

from google.protobuf.message import DecodeError
from h2 import events
from h2.connection import H2Connection
from h2.exceptions import H2Error
from h2.settings import SettingCodes

from holdfast._core.settings import Settings, split_address
from holdfast._core.wire import Route, Wire

UNAUTHENTICATED = "16"
_MAX_MESSAGE_BYTES = 64 << 20
_WINDOW_BYTES = 4 << 20
_ID = 1

# At the level DEBUG, hpack logs each header that it encodes, including the credentials.
_encoding = threading.local()
logging.getLogger("hpack.hpack").addFilter(lambda _: not getattr(_encoding, "active", False))


class Stream:
    """One call with a connection of its own, for one thread. Its methods set `failure`, and do not raise or block."""

    def __init__(self, settings: Settings, route: Route, method: str, answer: Any, beside: Wire | None = None) -> None:
        """Begins the call, whose responses have the class `answer`. Raises OSError or ValueError."""
        self.route = route
        self.failure = ""
        self.status = ""
        self.queued = self.written = 0
        """Bytes of all messages so far, and of those that the socket has taken."""
        self._answer = answer
        self._outgoing, self._incoming = bytearray(), bytearray()
        self._unannounced = 0
        self._greeted = False
        headers = {
            ":method": "POST",
            ":scheme": "https" if settings.uses_tls else "http",
            ":path": f"/holdfast.v1.{method}",
            ":authority": route.address,
            "content-type": "application/grpc",
            "te": "trailers",
        }
        for address in {route.address, route.entry}:
            if authorization := settings.authorization(split_address(address)[0]):
                headers["authorization"] = authorization
        self._http = H2Connection()
        self._http.initiate_connection()
        self._http.update_settings({SettingCodes.INITIAL_WINDOW_SIZE: _WINDOW_BYTES})
        self._http.increment_flow_control_window(_WINDOW_BYTES)
        try:
            _encoding.active = True
            self._http.send_headers(_ID, list(headers.items()))
        finally:
            _encoding.active = False
        self.wire = Wire(settings, route, beside)

    def register(self, poll: select.poll) -> None:
        poll.register(self.wire.fileno(), select.POLLIN | select.POLLOUT if self.wire.unsent else select.POLLIN)

    def send(self, message: bytes) -> None:
        """Queues a message for `flush`."""
        self._outgoing += len(message).to_bytes(5, "big")
        self._outgoing += message
        self.queued += 5 + len(message)

    def flush(self) -> None:
        """Writes as much as flow control and the socket allow. Call it before each poll."""
        http, outgoing = self._http, self._outgoing
        try:
            while outgoing and (room := min(http.local_flow_control_window(_ID), http.max_outbound_frame_size)) > 0:
                http.send_data(_ID, bytes(outgoing[:room]))
                del outgoing[:room]
            self.wire.write(http.data_to_send())
            self.written = self.queued - len(outgoing) - len(self.wire.unsent)
        except (OSError, H2Error) as error:
            self._fail(error)

    def receive(self) -> list[Any]:
        """Returns the messages that have arrived, including the last ones before a failure."""
        messages: list[Any] = []
        try:
            for event in self._http.receive_data(self.wire.read()):
                if isinstance(event, events.DataReceived):
                    self._unannounced += event.flow_controlled_length
                    self._split(event.data, messages)
                else:
                    self._control(event)
            if self._unannounced > _WINDOW_BYTES // 4 and not self.failure:
                self._http.increment_flow_control_window(self._unannounced)
                self._http.increment_flow_control_window(self._unannounced, _ID)
                self._unannounced = 0
        except (OSError, H2Error, DecodeError) as error:
            self._fail(error)
            if not self._greeted:
                self.failure += " (is it a client port, and do both sides agree on TLS?)"
        return messages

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
        elif isinstance(event, events.StreamEnded | events.StreamReset | events.ConnectionTerminated):
            self._fail("the node ended the call")

    def _fail(self, reason: object) -> None:
        self.failure = self.failure or str(reason) or repr(reason)

    def close(self) -> None:
        self.wire.close()
