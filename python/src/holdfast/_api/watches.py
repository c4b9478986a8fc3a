# SPDX-License-Identifier: Apache-2.0
"""Watches: the changes of named objects, in order and once."""

from __future__ import annotations

import functools
import math
import threading
import time
from collections import deque
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass, field
from typing import Any

from holdfast import errors
from holdfast._api.context import Context, checked
from holdfast._api.lifecycle import TICK_SECONDS, Lifecycle, LongLived
from holdfast._api.plans import Async, Block, Blocking, M, Plan, Request, operation, timeout_nanos
from holdfast._api.positions import After, WatchPosition, revision_in
from holdfast._core import pb
from holdfast._core.watch import WatchStream
from holdfast.errors import HoldfastError

_TYPES = {"value": "set", "flag": "set", "count": "set", None: "changed"}
_SLICE_SECONDS = 1.0  # bounds the life of the thread of a cancelled task


class Change:
    """Change of the object with this `name` and `object_id`.

    `type` is created, deleted, put, removed, cleared, set, granted, released, proclaimed or changed. The `cause` of a
    removal is command, expiry or session. Grants have a `token` and a `session`. Attributes that do not apply are None.
    """

    def __init__(self, context: Context, event: pb.WatchEvent) -> None:
        case = event.WhichOneof("change")
        detail: Any = getattr(event, case) if case else None
        self.type: str = _TYPES.get(case, case)
        self.name: str = event.name
        self.revision: int = event.revision
        self.object_id: int = event.object
        self.token: int | None = getattr(detail, "token", None)
        self.session: int | None = getattr(detail, "session", None)
        self.cause: str | None = as_name(pb.EntryRemoved.Cause, detail.cause) if case == "removed" else None
        self._codec = context.codec
        self._key = getattr(detail, "key", None)
        self._value = detail if self.type == "set" else None
        if hasattr(detail, "value") and detail.HasField("value"):
            self._value = detail.value

    @property
    def key(self) -> Any:
        """Key of a dict or lock table, element of a set, or attribute of a namespace. Raises DecodingError."""
        return self._codec.decode_key(self._key) if isinstance(self._key, pb.Value) else self._key or None

    @property
    def value(self) -> Any:
        """The new value. Raises DecodingError."""
        return checked(self._value)

    def __repr__(self) -> str:
        return f"<holdfast.Change {self.type} name={self.name!r}>"


def as_name(enum: Any, number: int) -> str:
    """Returns the name of a constant of the protocol in lower case."""
    return str(enum.Name(number)).lower() if number in enum.values() else "unknown"


@dataclass(frozen=True)
class ChangeBatch:
    """All matching changes of one command or transaction. A later watch can continue `after` its revision."""

    revision: int
    changes: tuple[Change, ...]
    cluster: str = field(default="", compare=False, repr=False)

    @property
    def position(self) -> WatchPosition:
        """The revision with its cluster. Store this, because another cluster may have the same revision."""
        return WatchPosition(self.cluster, self.revision)

    def __iter__(self) -> Iterator[Change]:
        return iter(self.changes)


class Watch(LongLived[M]):
    """Iterates over batches of changes. It has one reader at a time; any thread may close it.

    It continues across failovers and lost sessions. It raises CompactedError if it is behind the cluster's history.
    All changes up to `revision` have been returned. It has no thread, so it detects a failure while it is read.
    """

    def __init__(self, context: Context, start: pb.StartWatch, object_id: int, deleted_by: float) -> None:
        self._context, self._object, self._deleted_by = context, object_id, deleted_by
        self._name, self._started = start.feed.name, False
        self._lifecycle = Lifecycle(context, f"watch of {self._name!r}", follows_forks=True)
        self._stream = WatchStream(context.link, start, on_stall=self._lifecycle.stalled)
        self._batches: deque[pb.EventBatch] = deque()
        self._receiving = threading.Lock()
        self._through: int = start.after
        self.revision: int = start.after
        self.closed = False

    @property
    def position(self) -> WatchPosition:
        """`revision` with its cluster. It also advances while nothing changes."""
        return WatchPosition(self._context.link.cluster, self.revision)

    @operation
    def poll(self, timeout: float | None = None) -> Plan[ChangeBatch | None]:
        """Waits for the next batch. Returns None after the timeout, or if the watch is closed."""
        limit = timeout_nanos(timeout)
        deadline = time.monotonic() + (math.inf if limit is None else limit / 1e9)
        while not self.closed:
            if self._batches:
                if batch := (yield from self._next_batch()):
                    return batch
                continue
            if self.revision >= self._deleted_by:
                self._deleted()
                break
            yield Block(functools.partial(self._receive, max(0, min(_SLICE_SECONDS, deadline - time.monotonic()))))
            through = self._through
            if not self._batches:
                self.revision = max(self.revision, through)
                if self._lifecycle.ended and not self.closed:
                    self._lifecycle.require_running()
                if time.monotonic() >= deadline:
                    break
        return None

    def _receive(self, seconds: float) -> None:
        """Keeps the response in the watch, because a cancelled task does not get the result of this method."""
        if self._receiving.acquire(timeout=seconds):
            try:
                if self._lifecycle.ended:
                    return
                if not self._lifecycle.due:
                    return time.sleep(min(seconds, TICK_SECONDS))
                while not self._batches and (response := self._stream.next(seconds)) is not None:
                    self._batches.extend(response.batches)
                    self._through, self._started = response.through, True
                    self._lifecycle.succeeded()
                    seconds = 0  # a change may have arrived behind these reports of progress
            except HoldfastError as error:
                self._failed(error)
            finally:
                self._receiving.release()

    def _failed(self, error: HoldfastError) -> None:
        # A watch promises every change, so it cannot pass over a gap or a time without the right.
        is_gap = isinstance(error, errors.CompactedError | errors.PermissionDeniedError)
        if is_gap or (isinstance(error, errors.ResourceExhaustedError) and not self._started):
            self._lifecycle.end(error)
        else:
            self._lifecycle.failed(error)
        if self._lifecycle.ended:
            self._stream.close()

    def _deleted(self) -> None:
        self._lifecycle.end(errors.ObjectDeletedError(f"{self._name!r} was deleted. Open and watch it again."))
        self.close()

    def _next_batch(self) -> Plan[ChangeBatch | None]:
        events = self._batches[0].events
        changes = tuple(Change(self._context, event) for event in events if self._object in (0, event.object))
        for change in changes:
            if isinstance(change._value, pb.Value):
                [change._value] = yield from self._context.decode_each([change._value])
        self._batches.popleft()
        self.revision = events[-1].revision
        if self._object and any(change.type == "deleted" for change in changes):
            self._deleted()
        return ChangeBatch(self.revision, changes, self._context.link.cluster) if changes else None

    def close(self) -> None:
        """Ends the watch. It does not block, and is no coroutine."""
        self.closed = True
        self._lifecycle.end()
        self._stream.close()

    def _exit(self, failed: bool) -> Plan[None]:
        self.close()
        yield from ()

    def __iter__(self: Watch[Blocking]) -> Iterator[ChangeBatch]:
        self._require_blocking()
        return iter(self.poll, None)

    async def __aiter__(self: Watch[Async]) -> AsyncIterator[ChangeBatch]:
        self._require_async()
        while batch := await self.poll():
            yield batch


def subscribe(feed: pb.Feed) -> Request:
    return Request(pb.Command(subscribe={"feed": feed}))


def start_watch(context: Context, feed: pb.Feed, after: After, key_prefix: str, object_id: int) -> Plan[Watch[Any]]:
    revision = (yield subscribe(feed)).revision
    after, deleted_by = revision_in(context.link.cluster, after), math.inf
    if object_id and not (yield from _has_name(object_id, must_exist=after is None)):
        deleted_by = (yield subscribe(feed)).revision  # the event of the deletion may precede the start
    start = pb.StartWatch(feed=feed, after=revision if after is None else after, key_prefix=key_prefix)
    watch: Watch[Any] = Watch(context, start, object_id, deleted_by)
    yield Block(functools.partial(watch._receive, _SLICE_SECONDS))  # connects, so that `poll(0)` finds changes
    return watch


def _has_name(object_id: int, must_exist: bool) -> Plan[bool]:
    try:
        return bool((yield Request(pb.Query(inspect={"object": object_id}))).inspection.name)
    except (errors.ObjectDeletedError, errors.NoSuchObjectError):
        if must_exist:
            raise
        return False
