# SPDX-License-Identifier: Apache-2.0
"""Watches: the changes of named objects, in order and once."""

from __future__ import annotations

import contextlib
import functools
import math
import threading
import time
from collections import deque
from collections.abc import AsyncIterator, Iterator
from dataclasses import dataclass
from typing import Any

from holdfast._api.context import Context, checked
from holdfast._api.plans import Async, Block, Blocking, M, Plan, Request, Scoped, operation, timeout_nanos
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

    def __iter__(self) -> Iterator[Change]:
        return iter(self.changes)


class Watch(Scoped[M]):
    """Iterates over batches of changes. It has one reader at a time; any thread may close it.

    It continues across failovers and lost sessions. It raises CompactedError if it is behind the cluster's history.
    All changes up to `revision` have been returned.
    """

    def __init__(self, context: Context, start: pb.StartWatch, object_id: int) -> None:
        self._context, self._object = context, object_id
        self._stream = WatchStream(context.link, start)
        self._batches: deque[pb.EventBatch] = deque()
        self._receiving = threading.Lock()
        self._through: int = start.after
        self.revision: int = start.after
        self.closed = False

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
            yield Block(functools.partial(self._receive, max(0, min(_SLICE_SECONDS, deadline - time.monotonic()))))
            through = self._through
            if not self._batches:
                self.revision = max(self.revision, through)
                if time.monotonic() >= deadline:
                    break
        return None

    def _receive(self, seconds: float) -> None:
        """Keeps the response in the watch, because a cancelled task does not get the result of this method."""
        if self._receiving.acquire(timeout=seconds):
            try:
                while not self._batches and (response := self._stream.next(seconds)) is not None:
                    self._batches.extend(response.batches)
                    self._through = response.through
                    seconds = 0  # a change may have arrived behind these reports of progress
            finally:
                self._receiving.release()

    def _next_batch(self) -> Plan[ChangeBatch | None]:
        events = self._batches[0].events
        changes = tuple(Change(self._context, event) for event in events if self._object in (0, event.object))
        for change in changes:
            if isinstance(change._value, pb.Value):
                [change._value] = yield from self._context.decode_each([change._value])
        self._batches.popleft()
        self.revision = events[-1].revision
        if self._object and any(change.type == "deleted" for change in changes):
            self.close()
        return ChangeBatch(self.revision, changes) if changes else None

    def close(self) -> None:
        """Ends the watch. It does not block, and is no coroutine."""
        self.closed = True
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


def start_watch(
    context: Context, feed: pb.Feed, after: int | None, key_prefix: str, object_id: int
) -> Plan[Watch[Any]]:
    revision = (yield subscribe(feed)).revision
    if object_id and after is None:  # a deleted object would never report its end
        yield Request(pb.Query(inspect={"object": object_id}))
    start = pb.StartWatch(feed=feed, after=revision if after is None else after, key_prefix=key_prefix)
    watch: Watch[Any] = Watch(context, start, object_id)
    with contextlib.suppress(HoldfastError):  # `poll` gets it again
        yield Block(functools.partial(watch._receive, _SLICE_SECONDS))  # connects, so that `poll(0)` finds changes
    return watch
