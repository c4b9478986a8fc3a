# SPDX-License-Identifier: Apache-2.0
"""TCP connections that never block, with an optional relay and TLS. A forked child keeps none of them."""

from __future__ import annotations

import contextlib
import encodings.idna  # noqa: F401 (else the session thread imports it, perhaps during a fork)
import errno
import functools
import os
import random
import socket
import ssl
import threading
import weakref
from typing import Any, NamedTuple

from holdfast._core import threads
from holdfast._core.settings import Settings, split_address

_READ_BYTES = 96 << 10
_RECORD_BYTES = 16 << 10  # the maximum of TLS
_NO_SIGNAL = getattr(socket, "MSG_NOSIGNAL", 0)
_process = os.getpid()
_sockets: weakref.WeakSet[socket.socket] = weakref.WeakSet()
# Delays a fork while a socket is not registered yet, or while OpenSSL may hold one of its global locks.
_no_fork = threading.RLock()
# Each TLS connection has such a lock too. With a shared one, a signal handler that runs during a read would block the
# session thread, and so its own calls.
_tls_locks: weakref.WeakSet[threading.RLock] = weakref.WeakSet()
_forking = threading.local()


def _before_fork() -> None:
    _forking.held = [_no_fork] if _no_fork.acquire(timeout=5) else []
    _forking.held += [lock for lock in list(_tls_locks) if lock.acquire(timeout=5)]


def _in_parent() -> None:
    for lock in vars(_forking).pop("held", ()):
        lock.release()


def in_child() -> None:
    """Closes the copies of the sockets, once after a fork. They would hide the death of the parent from the cluster."""
    global _no_fork, _process
    if _process == os.getpid():
        return
    _no_fork, _process = threading.RLock(), os.getpid()
    _tls_locks.clear()
    for each in list(_sockets):
        each.close()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_parent=_in_parent, after_in_child=in_child)


class Bell:
    """Two sockets that end a poll. The last reference closes them, so that no caller writes to a reused descriptor."""

    _ends: tuple[socket.socket, ...] = ()

    def __init__(self) -> None:
        self.armed = False
        """The polling thread sets it before it checks for work."""
        with _no_fork:
            self._ends = socket.socketpair()  # Windows cannot poll a pipe
            _sockets.update(self._ends)
        for end in self._ends:
            end.setblocking(False)
            if end.family == socket.AF_INET:
                end.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.reader = self._ends[0].fileno()

    def ring(self) -> None:
        if self.armed:
            self.armed = False
            with contextlib.suppress(OSError):  # full, or closed by a fork
                self._ends[1].send(b"\0")

    def drain(self) -> None:
        with contextlib.suppress(OSError):
            self._ends[0].recv(256)

    def __del__(self) -> None:
        for end in self._ends:
            end.close()


class Route(NamedTuple):
    """The address of a node, and that of a node which relays the connection to it, if any."""

    address: str
    relay: str = ""

    @property
    def entry(self) -> str:
        return self.relay or self.address

    def __str__(self) -> str:
        return f"{self.address} through {self.relay}" if self.relay else self.address


def tls_context(settings: Settings) -> ssl.SSLContext:
    """Returns the context for the current content of the files, or raises ValueError."""
    files = (settings.ca, settings.cert, settings.key)
    try:
        with _no_fork:
            return _context(*files, tuple(os.stat(file).st_ctime_ns for file in files if file))
    except OSError as error:
        raise ValueError(f"The TLS files {', '.join(filter(None, files))} are not usable: {error}") from error


@functools.lru_cache(maxsize=8)
def _context(ca: str | None, cert: str | None, key: str | None, _versions: tuple[int, ...]) -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.set_alpn_protocols(["h2"])
    if ca:
        context.load_verify_locations(ca)
    else:
        context.load_default_certs()
    if cert:
        context.load_cert_chain(cert, key, password="")  # never ask at the terminal
    return context


class Wire:
    """A connection for one thread. Its methods raise OSError after it has failed."""

    def __init__(self, settings: Settings, route: Route, beside: Wire | None = None) -> None:
        """Begins to connect. Blocks to look up the host, unless it takes the IP address from `beside`."""
        self._tls: ssl.SSLObject | None = None
        if settings.uses_tls:
            self._to_tls, self._from_tls = ssl.MemoryBIO(), ssl.MemoryBIO()
            host = split_address(route.address)[0]
            self._in_tls = threading.RLock()
            with _no_fork:
                _tls_locks.add(self._in_tls)
                self._wrapper = tls_context(settings).wrap_bio(self._to_tls, self._from_tls, server_hostname=host)
            self._tls = getattr(self._wrapper, "_sslobj", self._wrapper)  # the wrapper adds only time to each record
        self.unsent = f"CONNECT {route.address} HTTP/1.1\r\n\r\n".encode() if route.relay else b""
        self._early = b""  # waits for the relay and for the handshake
        self._relay_answer = b"" if route.relay else None
        self.is_connected = False
        self.traffic = 0
        """Bytes that the socket has taken or returned."""
        self._peers: list[Any] = (
            beside._peers[-1:] if beside else socket.getaddrinfo(*split_address(route.entry), type=socket.SOCK_STREAM)
        )
        random.SystemRandom().shuffle(self._peers)  # an address that drops packets must not always be the first
        self._socket = self._connect()

    def _connect(self) -> socket.socket:
        threads.stop_if_inherited()  # a greenlet yields while it looks up a host
        while True:
            family, *_, address = self._peers[-1]
            try:
                with _no_fork:
                    opened = socket.socket(family)
                    _sockets.add(opened)
                opened.setblocking(False)
                opened.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
                if (code := opened.connect_ex(address)) in (0, errno.EINPROGRESS, errno.EWOULDBLOCK):
                    return opened
                opened.close()
                raise OSError(code, os.strerror(code))
            except OSError:
                self._peers.pop()
                if not self._peers:
                    raise

    def fileno(self) -> int:
        return self._socket.fileno()

    def write(self, data: bytes) -> None:
        """Sends as much as the socket takes. Call it again while `unsent` is not empty, and after each read."""
        if self._tls or self._early or self._relay_answer is not None:
            data = self._encode(data)
        self.unsent = data = self.unsent + data
        if not data:
            return
        try:
            sent = self._socket.send(data, _NO_SIGNAL)
            self.unsent = data[sent:] if sent < len(data) else b""
            self.is_connected = True
            self.traffic += sent
        except BlockingIOError:
            pass
        except OSError as error:
            if self.is_connected:
                self.unsent = b""  # the next reads return the node's last message, and then fail
            elif error.errno != errno.ENOTCONN:
                self._try_next(error)
            elif code := self._socket.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR):  # on Windows, `send` omits it
                self._try_next(OSError(code, errno.errorcode.get(code, "connect failed")))

    def _try_next(self, error: OSError) -> None:
        del self._peers[-1:]  # none is left if an earlier write has raised
        if not self._peers:
            raise error
        self._socket.close()
        self._socket = self._connect()

    def _encode(self, data: bytes) -> bytes:
        self._early += data
        if self._relay_answer is not None:
            return b""
        if not self._tls:
            data, self._early = self._early, b""
            return data
        early, done = self._early, 0
        try:
            with self._in_tls:
                while done < len(early):
                    done += self._tls.write(early[done : done + _RECORD_BYTES] if done else early)
        except ssl.SSLWantReadError:
            pass
        self._early = early[done:] if done < len(early) else b""
        return self._from_tls.read()

    def read(self, limit: int = _READ_BYTES) -> bytes:
        """Returns bytes that have arrived, which may be none. It takes at most `limit` bytes from the socket."""
        if not self.is_connected:
            return b""
        try:
            data = self._socket.recv(limit)
        except BlockingIOError:
            return b""
        if not data:
            raise ConnectionError("the node closed the connection")
        self.traffic += len(data)
        if self._relay_answer is not None:
            head, end, data = (self._relay_answer + data).partition(b"\r\n\r\n")
            if len(head) > 4096 or (end and head.split()[1:2] != [b"200"]):
                raise ConnectionError(f"the relay answered {head[:100]!r}")
            self._relay_answer = None if end else head
        if not self._tls:
            return data
        self._to_tls.write(data)
        data = b""
        try:
            with self._in_tls:
                # Each read returns a whole record. One that finds no input costs more than the decryption.
                while self._to_tls.pending and (part := self._tls.read(_RECORD_BYTES)):
                    data += part
        except ssl.SSLWantReadError:
            pass
        return data

    def close(self) -> None:
        self._socket.close()
