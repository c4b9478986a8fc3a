# SPDX-License-Identifier: Apache-2.0
"""The entries of a cached dict, and the thread that keeps them current."""

from __future__ import annotations

import contextlib
import copy
import threading
import time

from holdfast import errors
from holdfast._api.backlog import ENTRY_BYTES, Backlog, Edit
from holdfast._api.callbacks import Listener
from holdfast._api.context import Context
from holdfast._api.lifecycle import CACHE_BOUND, TICK_SECONDS, Lifecycle
from holdfast._api.plans import PAGE, Runner
from holdfast._api.watches import as_name
from holdfast._codec.keys import identity
from holdfast._core import pb, threads
from holdfast._core.link import Cursor
from holdfast._core.session import SessionState
from holdfast._core.watch import WatchStream
from holdfast._core.wire import Bell


class Entries:
    """Serialized keys and values, because a parsed one would keep its whole response in memory."""

    def __init__(self, max_bytes: int) -> None:
        self.rows: dict[object, tuple[bytes, bytes]] = {}
        self._bytes, self._max_bytes = 0, max_bytes

    def put(self, entry: pb.MapEntry | pb.EntryPut) -> Edit:
        old = self.rows.get(key := identity(entry.key))
        new = self.rows[key] = old[0] if old else entry.key.SerializeToString(), entry.value.SerializeToString()
        self._bytes += _size(new) - _size(old)
        return Edit(new[0], old[1] if old else None, new[1], "command")

    def remove(self, removed: pb.EntryRemoved) -> Edit | None:
        old = self.rows.pop(identity(removed.key), None)
        self._bytes -= _size(old)
        return Edit(*old, None, as_name(pb.EntryRemoved.Cause, removed.cause)) if old else None

    def edits_to(self, later: Entries, cause: str) -> list[Edit]:
        edits = [Edit(*row, None, cause) for key, row in self.rows.items() if key not in later.rows]
        for key, row in later.rows.items():
            if (old := self.rows.get(key)) != row:
                edits.append(Edit(row[0], old[1] if old else None, row[1], cause))
        return edits

    def require_fits(self) -> None:
        if self._bytes > self._max_bytes:
            error = errors.ResourceExhaustedError(f"The cache exceeds {self._max_bytes} bytes. Raise max_bytes.")
            error.bound = CACHE_BOUND
            raise error


def _size(row: tuple[bytes, bytes] | None) -> int:
    return len(row[0]) + len(row[1]) + ENTRY_BYTES if row else 0


class Replica:
    """One dict in one process. Hold `changed` to read `entries`. `revision` is 0 until they are loaded."""

    def __init__(self, context: Context, feed: pb.Feed, object_id: int, max_bytes: int) -> None:
        self.lifecycle = Lifecycle(context, f"cache of {feed.name!r}")
        self.changed = threading.Condition()
        self.entries = Entries(max_bytes)
        self.revision = self.own_write = 0
        self.own_attempt = 0
        """Revision of the client's last write that has changed nothing."""
        self.current_at = time.monotonic()
        self._context, self._link = context, context.link
        self._feed, self._id, self._max_bytes = feed, object_id, max_bytes
        self._backlogs: dict[Listener, Backlog] = {}
        self._stream: WatchStream | None = None
        self._bell = Bell()
        self._denial: Exception | None = None

    def start(self) -> None:
        threads.start("holdfast-cache", self._run)

    def require_readable(self) -> None:
        self.lifecycle.require_running()
        if self._denial:
            raise copy.copy(self._denial)

    def request(self, revision: int) -> bool:
        """Returns whether the entries have all changes up to a revision, and asks for them if not. Hold `changed`."""
        if self._stream and revision > max(self.revision, self._stream.wanted):
            self._stream.wanted = revision
            self._bell.ring()
        return self.revision >= revision

    def wait(self, revision: int, seconds: float) -> None:
        """Blocks until the entries have all changes up to a revision. Raises the end of the cache.

        While the client is connected, it also waits for `own_attempt`, so that a read finds the entry that has
        prevented a write.
        """
        with self.changed:
            deadline, attempt = time.monotonic() + seconds, self.own_attempt
            while not self.request(max(revision, attempt)):
                self.require_readable()
                left = deadline - time.monotonic()
                if self.revision >= revision and (left <= 0 or self._link.state is not SessionState.CONNECTED):
                    if self.own_attempt == attempt:
                        self.own_attempt = 0
                    return
                if not self.revision and (obstacle := self.lifecycle.obstacle):
                    raise copy.copy(obstacle)
                if self.revision and left <= 0:  # the first load takes as long as it needs
                    text = f"The cache of {self._feed.name!r} has not received a write within {seconds} s. Read again."
                    raise errors.ClusterUnavailableError(text)
                self.changed.wait(left if 0 < left < TICK_SECONDS else TICK_SECONDS)

    def end(self, failure: BaseException | None = None) -> None:
        self.lifecycle.end(failure)
        with self.changed:
            self.entries = Entries(self._max_bytes)
            self.changed.notify_all()
            if self._stream:
                self._stream.close()

    def add_listener(self, listener: Listener) -> None:
        with self.changed:
            self.require_readable()
            self._backlogs[listener] = Backlog(Entries(0).edits_to(self.entries, "initial"))
        threads.start("holdfast-listener", lambda: self._deliver(listener))

    def remove_listener(self, function: object) -> None:
        with self.changed:
            if listener := next((each for each in self._backlogs if each.function == function), None):
                del self._backlogs[listener]
                self.changed.notify_all()

    def _deliver(self, listener: Listener) -> None:
        with contextlib.suppress(errors.ClientClosedError):
            while edit := self._next_edit(listener):
                listener(Runner(self._link).run(edit.decoded(self._context)))
        with self.changed:
            self._backlogs.pop(listener, None)

    def _next_edit(self, listener: Listener) -> Edit | None:
        with self.changed:
            while (backlog := self._backlogs.get(listener)) and not self.lifecycle.ended:
                if edit := backlog.take():
                    return edit
                self.changed.wait()
        return None

    def _publish(self, edit: Edit | None) -> None:
        if edit:
            for backlog in self._backlogs.values():
                backlog.add(edit)

    def _replace(self, entries: Entries, cause: str) -> None:
        if self._backlogs:
            for edit in self.entries.edits_to(entries, cause):
                self._publish(edit)
        self.entries = entries

    def _run(self) -> None:
        self.lifecycle.repeat(self._attempt)
        threads.stop_if_inherited()
        self.end()

    def _attempt(self) -> None:
        try:
            self._follow()
        except errors.PermissionDeniedError as error:
            self._denial = error
            raise

    def _follow(self) -> None:
        begun = time.monotonic()
        self._link.call(pb.Command(subscribe={"feed": self._feed}))
        entries, revision = self._link.read(self._load)
        start = pb.StartWatch(feed=self._feed, after=revision)
        with contextlib.closing(WatchStream(self._link, start, self._bell, self.lifecycle.stalled)) as stream:
            with self.changed:
                self.lifecycle.require_running()
                self._replace(entries, "reloaded" if self.revision else "initial")
                self.revision, self.current_at, self._stream, self._denial = revision, begun, stream, None
                self.changed.notify_all()
            while (response := stream.next()) is not None:
                self.lifecycle.succeeded()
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
                    self._publish(self.entries.put(event.put))
                case "removed":
                    self._publish(self.entries.remove(event.removed))
                case "cleared":
                    self._replace(Entries(self._max_bytes), "command")
                case "deleted":
                    raise self._deleted()
        self.entries.require_fits()
        self.revision = response.through
        if response.HasField("age_nanos"):
            self.current_at = max(self.current_at, time.monotonic() - response.age_nanos / 1e9)
        self.changed.notify_all()

    def _deleted(self) -> Exception:
        return errors.ObjectDeletedError(f"The dict {self._feed.name!r} was deleted. Open and cache it again.")
