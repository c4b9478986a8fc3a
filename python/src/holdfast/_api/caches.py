# SPDX-License-Identifier: Apache-2.0
"""Dicts that a program reads from its own memory."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Callable, Iterator, Mapping
from typing import TYPE_CHECKING, Any

from holdfast._api.backlog import EntryChange
from holdfast._api.callbacks import Listener
from holdfast._api.containers import Container
from holdfast._api.lifecycle import Lifecycle, LongLived
from holdfast._api.objects import MISSING
from holdfast._api.plans import Block, Blocking, M, Plan, T, operation
from holdfast._api.replica import Replica
from holdfast._codec.keys import identity
from holdfast._core import pb
from holdfast._core.keeper import CLOSED

if TYPE_CHECKING:
    from holdfast._api.mappings import Dict


class CachedDict(LongLived[M], Container[M]):
    """Read-only copy of a dict, which a thread and a watch keep current. Safe for use by multiple threads.

    Each read sees a state that the dict has had, with all writes that this client has completed, and decodes new
    instances. It raises ClusterUnavailableError if such a write does not arrive in time. All reads raise
    ObjectDeletedError after a deletion, ResourceExhaustedError above `max_bytes`, and ValueError after `close`.
    """

    _abc = Mapping

    def __init__(self, source: Dict[M], max_bytes: int, timeout: float) -> None:
        if not (max_bytes > 0 and timeout > 0):
            raise ValueError(f"max_bytes is {max_bytes}, and timeout is {timeout}. Pass positive numbers.")
        self._context, self._source = source._context, source
        self._max_bytes, self._timeout = max_bytes, min(timeout, 1e9)
        self._replicas: dict[object, Replica] = {}  # by keeper: a forked child lacks the thread of its parent
        self._closed = False

    def _begin(self) -> Plan[CachedDict[M]]:
        self._context.runner.observers.append(self._written)
        try:
            yield from self._read(len)
        except BaseException:
            self.close()
            raise
        return self

    @property
    def age(self) -> float:
        """Estimate of the staleness in seconds. It omits the time that the last message has spent on its way."""
        return time.monotonic() - self._replica().current_at

    @operation
    def sync(self) -> Plan[None]:
        """Waits for all writes of all clients that were complete before this call."""
        yield from self._read(len, (yield self._source._ask(size={})).revision)

    @operation
    def get(self, key: Any, default: Any = None) -> Plan[Any]:
        row = yield from self._row(key)
        return (yield from self._context.decode(pb.Value.FromString(row[1]))) if row else default

    @operation
    def contains(self, key: Any) -> Plan[bool]:
        return bool((yield from self._row(key)))

    @operation
    def size(self) -> Plan[int]:
        return self._read(len)

    @operation
    def keys(self) -> Plan[list[Any]]:
        return [key for key, _ in (yield from self._rows())]

    @operation
    def values(self) -> Plan[list[Any]]:
        return [value for _, value in (yield from self._items())]

    @operation
    def items(self) -> Plan[list[tuple[Any, Any]]]:
        return self._items()

    @operation
    def copy(self) -> Plan[dict[Any, Any]]:
        copy = dict(items := (yield from self._items()))
        self._source._require_distinct(len(copy), len(items))
        return copy

    def add_listener(self, listener: Callable[[EntryChange], object]) -> None:
        """Reports each current entry, and then each change in order, until the cache ends. It uses one thread.

        A listener that is 4 MiB behind gets one change for each key. So does each listener after a gap in the history.
        """
        self._replica().add_listener(Listener(self._context.runner, listener))

    def remove_listener(self, listener: Callable[[EntryChange], object]) -> None:
        """Ends the reports. It does not wait for a running call."""
        if replica := self._replicas.get(self._context.link.keeper):
            replica.remove_listener(listener)

    def close(self) -> None:
        """Frees the entries, the thread and the watch. It does not wait for the cluster, and is no coroutine."""
        self._closed = True
        with contextlib.suppress(ValueError):
            self._context.runner.observers.remove(self._written)
        if replica := self._replicas.pop(self._context.link.keeper, None):
            replica.end()

    def _exit(self, failed: bool) -> Plan[None]:
        self.close()
        yield from ()

    def _closed_error(self) -> Exception:
        return ValueError(f"The cache of {self._source!r} is closed.")

    def _current_lifecycle(self) -> Lifecycle:
        return self._lifecycle if self._closed or self._context.link.closed else self._replica().lifecycle

    def _replica(self) -> Replica:
        link = self._context.link
        if self._closed or link.closed:
            raise self._closed_error() if self._closed else CLOSED()
        if not (replica := self._replicas.get(link.keeper)):
            new = Replica(self._context, self._source._feed(), self._source.id, self._max_bytes)
            if (replica := self._replicas.setdefault(link.keeper, new)) is not new or self._closed:
                new.end()
            else:
                self._lifecycle = new.lifecycle
                new.start()  # after `_written` can find it, so that each write is either loaded or recorded
        return replica

    def _written(self, command: pb.Command, reply: pb.Reply) -> None:
        transaction = command.transaction
        commands = [command, *(step.command for step in (*transaction.then, *transaction.otherwise))]
        if command.delete.name == self._source.name or any(each.dict.object == self._source.id for each in commands):
            if replica := self._replicas.get(self._context.link.keeper):
                with replica.changed:
                    if self._has_changed(replica, command, reply):
                        replica.own_write = max(replica.own_write, reply.revision)
                    else:
                        replica.own_attempt = max(replica.own_attempt, reply.revision)
                        replica.request(reply.revision)  # no event will report this revision

    def _has_changed(self, replica: Replica, command: pb.Command, reply: pb.Reply) -> bool:
        if command.HasField("transaction"):
            steps = command.transaction.then if reply.transaction.succeeded else command.transaction.otherwise
            pairs = zip(steps, reply.transaction.results, strict=True)
            return any(self._has_changed(replica, step.command, result.reply) for step, result in pairs)
        if command.dict.object != self._source.id:
            return bool(command.HasField("delete") and reply.decided)
        if command.dict.HasField("clear"):
            return bool(replica.entries.rows) or replica.own_write > replica.revision
        return bool(reply.dict.done or command.dict.update.entries)

    def _read(self, reader: Callable[[dict[object, tuple[bytes, bytes]]], T], revision: int = 1) -> Plan[T]:
        replica = self._replica()
        if replica.revision < max(wanted := max(revision, replica.own_write), replica.own_attempt):
            yield Block(lambda: replica.wait(wanted, self._timeout))
        with replica.changed:
            replica.require_readable()
            return reader(replica.entries.rows)

    def _row(self, key: Any) -> Plan[tuple[bytes, bytes] | None]:
        sought = identity(self._source._key(key))
        return self._read(lambda rows: rows.get(sought))

    def _rows(self) -> Plan[list[tuple[Any, bytes]]]:
        found = yield from self._read(lambda rows: list(rows.values()))
        rows = [(self._context.codec.decode_key(pb.Value.FromString(key)), value) for key, value in found]
        return sorted(rows) if self._source._parameters.dict.sorted else rows

    def _items(self) -> Plan[list[tuple[Any, Any]]]:
        rows = yield from self._rows()
        values = yield from self._context.decode_all([pb.Value.FromString(value) for _, value in rows])
        return [(key, value) for (key, _), value in zip(rows, values, strict=True)]

    def __getitem__(self: CachedDict[Blocking], key: Any) -> Any:
        self._require_blocking()
        if (value := self.get(key, MISSING)) is MISSING:
            raise KeyError(key)
        return value

    def __contains__(self: CachedDict[Blocking], key: Any) -> bool:
        self._require_blocking()
        return self.contains(key)

    def __len__(self: CachedDict[Blocking]) -> int:
        self._require_blocking()
        return self.size()

    def __iter__(self: CachedDict[Blocking]) -> Iterator[Any]:
        self._require_blocking()
        return iter(self.keys())

    def __reversed__(self: CachedDict[Blocking]) -> Iterator[Any]:
        self._require_blocking()
        return reversed(self.keys())
