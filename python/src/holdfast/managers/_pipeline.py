# SPDX-License-Identifier: Apache-2.0
"""Writes whose callers do not wait, for the option `pipeline`."""

from __future__ import annotations

import contextlib
import itertools
import operator
import threading
from collections.abc import Callable
from typing import Any

from holdfast._core import threads
from holdfast._core.link import Link
from holdfast.managers._batches import in_batches, size_of

_WRITE_BYTES = 32 << 10  # below the limit of a key, so that no write makes the cluster refuse its neighbours
_OVERHEAD_BYTES = 512
_PENDING_BYTES = 8 << 20
_IDLE_SECONDS = 1.0


class Pipeline:
    """A thread sends the writes in their order. Consecutive writes to one object become one command.

    It is thread-safe without a mutex, which a signal handler or finalizer could find locked.
    """

    def __init__(self, link: Link) -> None:
        self.writes: list[tuple[Any, Any]] = []
        """Referents with their values, until the cluster has answered. A waiting caller adds None with a lock."""
        self.errors: list[Exception] = []
        """The first failure that no caller has received."""
        self._link = link
        self._bytes = self._sender = 0
        self._open = True
        self._bell, self._running = threading.Lock(), threading.Lock()

    def add(self, referent: Any, part: Any) -> bool:
        """Queues a part for `referent.bulk`. Returns False if the caller must write it. Blocks while 8 MiB wait."""
        size = size_of(part)
        if size > _WRITE_BYTES or not self._open:
            return False
        self._bytes = (self._bytes if self.writes else 0) + size + _OVERHEAD_BYTES
        self.writes.append((referent, part))
        self._wake()
        if self._bytes > _PENDING_BYTES:
            self.wait()
            self._bytes = 0
        return True

    def wait(self) -> None:
        """Blocks until the cluster has answered all earlier writes."""
        if self.writes and self._sender != threading.get_ident():
            done = threading.Lock()
            done.acquire()
            self.writes.append((None, done))
            self._wake()
            done.acquire()

    def flush(self) -> None:
        """Waits, and raises the first failure since the last call."""
        self.wait()
        with contextlib.suppress(IndexError):
            raise self.errors.pop()

    def close(self) -> None:
        """Flushes, and refuses later writes."""
        self._open = False
        self.flush()

    def _wake(self) -> None:
        if not self._running.locked():
            threads.start("holdfast-pipeline", self._run)
        elif self._bell.locked():
            with contextlib.suppress(RuntimeError):  # another caller was faster
                self._bell.release()

    def _run(self) -> None:
        while self.writes and self._running.acquire(False):
            self._sender = threading.get_ident()
            try:
                while self.writes or self._bell.acquire(timeout=_IDLE_SECONDS):
                    threads.stop_if_inherited()
                    self._send(self.writes[: min(5_000, int(self._link.settings.max_queued) // 2 + 1)])
            finally:
                self._sender = 0
                self._running.release()

    def _send(self, writes: list[tuple[Any, Any]]) -> None:
        calls, waiters = [], []

        def send(referent: Any, parts: list[Any]) -> None:
            if len(parts) == 1:  # writes that alternate between objects must not cost a round trip each
                calls.append(self._link.submit(referent.bulk.step(parts)._request.message))
            else:
                in_batches(parts, referent.bulk)

        for referent, group in itertools.groupby(writes, operator.itemgetter(0)):
            parts = [part for _, part in group]
            if referent is None:
                waiters += parts
            else:
                self._attempt(send, referent, parts)
        for call in calls:
            self._attempt(call.result)
        del self.writes[: len(writes)]
        for done in waiters:
            done.release()

    def _attempt(self, function: Callable[..., object], *arguments: object) -> None:
        try:
            function(*arguments)
        except Exception as error:
            if not self.errors:
                self.errors.append(error)
