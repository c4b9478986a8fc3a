# SPDX-License-Identifier: Apache-2.0
"""The entries of a cached dict, and the thread that keeps them current."""

from __future__ import annotations

import contextlib
import copy
import threading
import time

from holdfast import errors
from holdfast._api.plans import PAGE
from holdfast._codec.keys import identity
from holdfast._core import pb
from holdfast._core.link import Cursor, Link
from holdfast._core.watch import WatchStream
from holdfast._core.wire import Bell

_ENTRY_BYTES = 256
_RETRY_SECONDS = 0.5
_BOUND = "max_bytes"
_TEMPORARY = (ConnectionError, errors.CompactedError, errors.CursorLostError, errors.ResourceExhaustedError)


class Entries:
    """Serialized keys and values, because a parsed one would keep its whole response in memory."""

    def __init__(self, max_bytes: int) -> None:
        self.rows: dict[object, tuple[bytes, bytes]] = {}
        self._bytes, self._max_bytes = 0, max_bytes

    def put(self, entry: pb.MapEntry | pb.EntryPut) -> None:
        old = self.rows.get(key := identity(entry.key))
        new = self.rows[key] = old[0] if old else entry.key.SerializeToString(), entry.value.SerializeToString()
        self._bytes += _size(new) - _size(old)

    def remove(self, key: pb.Value) -> None:
        self._bytes -= _size(self.rows.pop(identity(key), None))

    def require_fits(self) -> None:
        if self._bytes > self._max_bytes:
            error = errors.ResourceExhaustedError(f"The cache exceeds {self._max_bytes} bytes. Raise max_bytes.")
            error.bound = _BOUND
            raise error


def _size(row: tuple[bytes, bytes] | None) -> int:
    return len(row[0]) + len(row[1]) + _ENTRY_BYTES if row else 0


class Replica:
    """One dict in one process. Hold `changed` to read `entries`. `revision` is 0 until they are loaded."""

    def __init__(self, link: Link, feed: pb.Feed, object_id: int, max_bytes: int) -> None:
        self.changed = threading.Condition()
        self.entries = Entries(max_bytes)
        self.revision = self.own_write = 0
        self.current_at = time.monotonic()
        self._link, self._feed, self._id, self._max_bytes = link, feed, object_id, max_bytes
        self._failure: BaseException | None = None
        self._stream: WatchStream | None = None
        self._bell = Bell()

    def start(self) -> None:
        threading.Thread(target=self._run, name="holdfast-cache", daemon=True).start()

    def require_open(self) -> None:
        if self._failure:
            raise copy.copy(self._failure)

    def wait(self, revision: int, seconds: float | None) -> None:
        """Blocks until the entries have all changes up to a revision. Raises the end of the cache."""

        def reached() -> bool:
            self.require_open()
            if self._stream and revision > max(self.revision, self._stream.wanted):
                self._stream.wanted = revision
                self._bell.ring()
            return self.revision >= revision

        with self.changed:
            if not self.changed.wait_for(reached, seconds):
                text = f"The cache of {self._feed.name!r} has not received a write within {seconds} s. Read again."
                raise errors.ClusterUnavailableError(text)

    def end(self, failure: BaseException) -> None:
        with self.changed:
            self._failure, self.entries = self._failure or failure, Entries(self._max_bytes)
            self.changed.notify_all()
            if self._stream:
                self._stream.close()

    def _run(self) -> None:
        while not self._failure:
            try:
                self._follow()
            except BaseException as error:
                if self.revision and isinstance(error, _TEMPORARY) and getattr(error, "bound", "") != _BOUND:
                    time.sleep(_RETRY_SECONDS)
                else:
                    self.end(error)

    def _follow(self) -> None:
        begun = time.monotonic()
        self._link.call(pb.Command(subscribe={"feed": self._feed}))
        entries, revision = self._link.read(self._load)
        start = pb.StartWatch(feed=self._feed, after=revision)
        with contextlib.closing(WatchStream(self._link, start, self._bell)) as stream:
            with self.changed:
                self.require_open()
                self.entries, self.revision, self.current_at, self._stream = entries, revision, begun, stream
                self.changed.notify_all()
            while (response := stream.next()) is not None:
                with self.changed:
                    try:
                        self._apply(response)
                    except BaseException as error:  # before a read sees a part of the response
                        self.end(error)

    def _load(self, cursor: Cursor) -> tuple[Entries, int]:
        found = self._link.query(pb.Query(inspect={"object": self._id})).inspection
        if found.name != self._feed.name:  # a value keeps the dict, but it has no changes any more
            raise self._deleted()
        entries, is_sorted = Entries(self._max_bytes), found.parameters.dict.sorted
        position: dict[str, object] = {}
        while True:
            question = {"object": self._id, "range" if is_sorted else "page": {"limit": PAGE, **position}}
            page = cursor.query(pb.Query(dict=question)).dict.entries
            for entry in page.entries:
                entries.put(entry)
            entries.require_fits()
            if not page.next:
                return entries, cursor.revision
            position = {"from": page.entries[-1].key.text.encode() + b"\0"} if is_sorted else {"after": page.next}

    def _apply(self, response: pb.WatchResponse) -> None:
        for event in (each for batch in response.batches for each in batch.events if each.object == self._id):
            match event.WhichOneof("change"):
                case "put":
                    self.entries.put(event.put)
                case "removed":
                    self.entries.remove(event.removed.key)
                case "cleared":
                    self.entries = Entries(self._max_bytes)
                case "deleted":
                    raise self._deleted()
        self.entries.require_fits()
        self.revision = response.through
        if response.HasField("age_nanos"):
            self.current_at = max(self.current_at, time.monotonic() - response.age_nanos / 1e9)
        self.changed.notify_all()

    def _deleted(self) -> Exception:
        return errors.ObjectDeletedError(f"The dict {self._feed.name!r} was deleted. Open and cache it again.")
