# SPDX-License-Identifier: Apache-2.0
"""Dicts, sorted dicts and namespaces."""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable, Iterator, Mapping, MutableMapping
from typing import Any

from holdfast._api import transactions
from holdfast._api.caches import CachedDict
from holdfast._api.containers import Container
from holdfast._api.objects import MISSING, SharedObject
from holdfast._api.plans import PAGE, Blocking, M, Plan, after, nanos, operation
from holdfast._api.registrations import Registration
from holdfast._api.steps import step_operation
from holdfast._api.writes import LARGE_VALUE_BYTES
from holdfast._codec import Opaque
from holdfast._core import pb
from holdfast.errors import DecodingError


class _Absent(enum.Enum):
    ABSENT = "absent"


ABSENT = _Absent.ABSENT
"""Result with which a function of `compute` or `merge` removes the entry. None is an ordinary value."""


class Keyed(SharedObject[M], Container[M]):
    """Base of dicts and sets."""

    _exact_keys = False

    def _key(self, key: Any) -> pb.Value:
        codec = self._context.codec
        return codec.encode_exact_key(key) if self._exact_keys else codec.encode_key(key)

    def _require_distinct(self, found: int, stored: int) -> None:
        if found != stored:
            raise DecodingError(f"{self!r} has keys that are equal only in Python, such as 1 and 1.0. Iterate over it.")


class Dict(Keyed[M]):
    """Dict in the order of insertion. Each method is atomic, and reads of all entries return a copy of one instant.

    Each write replaces the life of its entry: it expires after `ttl` seconds, and ends with the session if it is
    `bound`. Methods with an `expected` value compare encoded values, so 1 differs from 1.0 there.
    """

    _field = "dict"
    _abc = MutableMapping

    @step_operation
    def get(self, key: Any, default: Any = None) -> Plan[Any]:
        found = (yield self._ask(get={"key": self._key(key)})).dict.found
        return (yield from self._optional(found, "value", default))

    @step_operation
    def revision(self, key: Any) -> Plan[int]:
        """Returns the revision of the last write to a key; 0 if it is absent."""
        return int((yield self._ask(get={"key": self._key(key)})).dict.found.revision)

    @step_operation
    def contains(self, key: Any) -> Plan[bool]:
        return bool((yield self._ask(contains_key={"key": self._key(key)})).dict.contains)

    @step_operation
    def size(self) -> Plan[int]:
        return int((yield self._ask(size={})).dict.size)

    @step_operation
    def put(self, key: Any, value: Any, *, ttl: float | None = None, bound: bool = False) -> Plan[None]:
        entry = self._entry(key, value)
        if entry["value"].ByteSize() < LARGE_VALUE_BYTES:
            yield self._discard(binding={} if bound else None, put={**entry, "ttl_nanos": nanos("ttl", ttl)})
        else:
            yield from self._write("update", ttl, bound, entries=[entry])

    @step_operation
    def put_if_absent(self, key: Any, value: Any, *, ttl: float | None = None, bound: bool = False) -> Plan[bool]:
        """Writes an entry if the key is absent. Returns whether it was."""
        return not (yield from self._write("put_if_absent", ttl, bound, **self._entry(key, value))).HasField("previous")

    @step_operation
    def setdefault(self, key: Any, default: Any = None) -> Plan[Any]:
        reply = yield from self._write("put_if_absent", None, False, **self._entry(key, default))
        return (yield from self._optional(reply, "previous", default))

    @step_operation
    def replace(
        self, key: Any, value: Any, *, expected: Any = MISSING, ttl: float | None = None, bound: bool = False
    ) -> Plan[bool]:
        """Writes a value if the key exists, and has the `expected` value if that is given. Returns whether it did."""
        entry = self._entry(key, value)
        return bool((yield from self._write("replace", ttl, bound, expected=self._expected(expected), **entry)).done)

    @step_operation
    def update(
        self,
        /,
        entries: Mapping[Any, Any] | Iterable[tuple[Any, Any]] = (),
        *,
        ttl: float | None = None,
        bound: bool = False,
        **named: Any,
    ) -> Plan[None]:
        """Writes all entries or none: at most 5,000 entries and 3 MiB."""
        if hasattr(entries, "keys") and not hasattr(entries, "items"):
            entries = dict(entries)
        pairs = [*(entries.items() if hasattr(entries, "items") else entries), *named.items()]
        yield from self._write("update", ttl, bound, entries=[self._entry(key, value) for key, value in pairs])

    @step_operation
    def remove(self, key: Any, *, expected: Any = MISSING) -> Plan[bool]:
        """Removes a key if it exists, and has the `expected` value if that is given. Returns whether it did."""
        return bool((yield self._send(remove={"key": self._key(key), "expected": self._expected(expected)})).dict.done)

    @step_operation
    def pop(self, key: Any, default: Any = MISSING) -> Plan[Any]:
        reply = (yield self._take(remove={"key": self._key(key)})).dict
        return _present(key, (yield from self._optional(reply, "previous", default)))

    @step_operation
    def popitem(self, last: bool = True) -> Plan[tuple[Any, Any]]:
        """Removes the last entry. Only a sorted dict can remove the first. Raises KeyError if there is none."""
        reply = (yield self._take(pop_item={"first": not last})).dict
        if not reply.done:
            raise KeyError("popitem(): dictionary is empty")
        try:
            return self._context.codec.decode_key(reply.key), (yield from self._context.decode(reply.previous))
        except DecodingError as error:
            error.values = Opaque("", reply.key.SerializeToString()), Opaque.of(reply.previous)
            raise

    @step_operation
    def clear(self) -> Plan[None]:
        yield self._send(clear={})

    @operation
    def compute(
        self,
        key: Any,
        function: Callable[[Any], Any],
        default: Any = None,
        *,
        ttl: float | None = None,
        attempts: int = 1000,
    ) -> Plan[Any]:
        """Stores `function(value)` atomically, or `function(default)` if the key is absent, and returns it.

        The result `holdfast.ABSENT` removes the entry. After a conflict, the function runs again, so it must not change
        `default` or have other effects. Raises TransactionConflictError after the last attempt.
        """
        return self._compute(key, lambda old: function(default if old is ABSENT else old), ttl, attempts)

    @operation
    def merge(
        self,
        key: Any,
        value: Any,
        function: Callable[[Any, Any], Any],
        *,
        ttl: float | None = None,
        attempts: int = 1000,
    ) -> Plan[Any]:
        """Stores `value` if the key is absent, and else `function(old, value)`, with the rules of `compute`."""
        return self._compute(key, lambda old: value if old is ABSENT else function(old, value), ttl, attempts)

    def _compute(self: Any, key: Any, function: Callable[[Any], Any], ttl: float | None, attempts: int) -> Plan[Any]:
        def body(attempt: transactions.Attempt[Any]) -> Plan[Any]:
            new = yield from transactions.call(function, (yield from attempt._read(self.get.step(key, ABSENT))))
            attempt.then(self.remove.step(key) if new is ABSENT else self.put.step(key, new, ttl=ttl))
            return new

        return transactions.repeat(self._context, body, attempts)

    @operation
    def keys(self) -> Plan[list[Any]]:
        return [self._context.codec.decode_key(entry.key) for entry in _entries((yield from self._read()))]

    @operation
    def values(self) -> Plan[list[Any]]:
        return (yield from self._context.decode_all([entry.value for entry in _entries((yield from self._read()))]))

    @operation
    def items(self) -> Plan[list[tuple[Any, Any]]]:
        return (yield from self._items((yield from self._read())))

    @operation
    def copy(self) -> Plan[dict[Any, Any]]:
        return (yield from self._copy())[0]

    @operation
    def baseline(self) -> Plan[tuple[dict[Any, Any], int]]:
        """Returns a copy and its revision. `watch(after=revision)` has all later changes."""
        yield self._subscribe()
        return (yield from self._copy())

    @operation
    def cached(self, *, max_bytes: int = 64 << 20, timeout: float = 10) -> Plan[CachedDict[M]]:
        """Reads a named dict into memory, and keeps it current until `close`.

        An entry counts with its encoded size and 256 bytes. A read waits at most `timeout` seconds for a write.
        """
        return CachedDict(self, max_bytes, timeout)._begin()

    @operation
    def register(self, key: Any, value: Any) -> Plan[Registration[M]]:
        """Writes a bound entry, and writes it again whenever it is gone. Closes an earlier registration of the key."""
        return Registration(self, self._entry(key, value))._begin()

    def _entry(self, key: Any, value: Any) -> dict[str, pb.Value]:
        return {"key": self._key(key), "value": self._encode(value)}

    def _expected(self, value: Any) -> pb.Value | None:
        return None if value is MISSING else self._encode(value)

    def _write(self, verb: str, ttl: float | None, bound: bool, **fields: Any) -> Plan[pb.DictReply]:
        fields["ttl_nanos"] = nanos("ttl", ttl)
        return (yield self._send(binding={} if bound else None, **{verb: fields})).dict

    def _read(self) -> Plan[list[pb.Answer]]:
        return self._pages(lambda query, answer: after(query.dict.page, answer.dict.entries.next), page={"limit": PAGE})

    def _items(self, pages: list[pb.Answer], limit: int | None = None) -> Plan[list[tuple[Any, Any]]]:
        entries = _entries(pages)[:limit]
        values = yield from self._context.decode_all([entry.value for entry in entries])
        return list(zip([self._context.codec.decode_key(entry.key) for entry in entries], values, strict=True))

    def _copy(self) -> Plan[tuple[dict[Any, Any], int]]:
        pages = yield from self._read()
        items = yield from self._items(pages)
        copy = dict(items)
        self._require_distinct(len(copy), len(items))
        return copy, pages[0].revision

    def __getitem__(self: Dict[Blocking], key: Any) -> Any:
        self._require_blocking()
        return _present(key, self.get(key, MISSING))

    def __setitem__(self: Dict[Blocking], key: Any, value: Any) -> None:
        self._require_blocking()
        self.put(key, value)

    def __delitem__(self: Dict[Blocking], key: Any) -> None:
        self._require_blocking()
        if not self.remove(key):
            raise KeyError(key)

    def __contains__(self: Dict[Blocking], key: Any) -> bool:
        self._require_blocking()
        return self.contains(key)

    def __len__(self: Dict[Blocking]) -> int:
        self._require_blocking()
        return self.size()

    def __iter__(self: Dict[Blocking]) -> Iterator[Any]:
        self._require_blocking()
        return iter(self.keys())

    def __reversed__(self: Dict[Blocking]) -> Iterator[Any]:
        self._require_blocking()
        return reversed(self.keys())


def _entries(pages: list[pb.Answer]) -> list[pb.MapEntry]:
    return [entry for page in pages for entry in page.dict.entries.entries]


def _present(key: Any, value: Any) -> Any:
    if value is MISSING:
        raise KeyError(key)
    return value


class SortedDict(Dict[M]):
    """Dict whose keys are text, in the order of their code points."""

    @operation
    def range(
        self,
        start: str = "",
        stop: str | None = None,
        *,
        prefix: str = "",
        reverse: bool = False,
        limit: int | None = None,
    ) -> Plan[list[tuple[str, Any]]]:
        """Returns the first `limit` items whose keys have the prefix, from `start` to before `stop`, at one instant."""
        end = prefix.encode() + b"\xff"  # UTF-8 never has this byte
        pages = yield from self._read(
            max(start, prefix).encode(), end if stop is None else min(end, stop.encode()), reverse, limit
        )
        return (yield from self._items(pages, limit))

    def _read(
        self, start: bytes = b"", stop: bytes | None = None, reverse: bool = False, limit: int | None = None
    ) -> Plan[list[pb.Answer]]:
        first = {"from": start, "to": stop, "descending": reverse, "limit": PAGE if limit is None else min(limit, PAGE)}
        count = 0

        def advance(query: pb.Query, answer: pb.Answer) -> bool:
            nonlocal count
            page, bounds = answer.dict.entries, query.dict.range
            count = len(page.entries) + (0 if bounds == pb.DictRange(**first) else count)  # a read can begin again
            if not page.next or (limit is not None and count >= limit):
                return False
            last = page.entries[-1].key.text.encode()
            setattr(bounds, "to" if reverse else "from", last if reverse else last + b"\0")
            return True

        return self._pages(advance, range=first)


class Namespace(SharedObject[M]):
    """Named values. A name has 1 to 512 bytes, and does not begin with an underscore."""

    _field = "namespace"

    @step_operation
    def get(self, name: str, default: Any = None) -> Plan[Any]:
        return (yield from self._optional((yield self._ask(get={"name": name})).namespace.found, "value", default))

    @step_operation
    def set(self, name: str, value: Any) -> Plan[None]:
        yield self._send(set={"name": name, "value": self._encode(value)})

    @step_operation
    def delete(self, name: str) -> Plan[bool]:
        """Deletes a value. Returns whether it existed."""
        return bool((yield self._send(delete={"name": name})).decided)

    @step_operation
    def contains(self, name: str) -> Plan[bool]:
        return bool((yield self._ask(contains={"name": name})).namespace.contains)

    @operation
    def copy(self) -> Plan[dict[str, Any]]:
        """Returns the values at one instant, in the order of their names."""
        pages = yield from self._pages(
            lambda query, answer: after(query.namespace.page, answer.namespace.attributes.next), page={"limit": PAGE}
        )
        found = {each.name: each.value for page in pages for each in page.namespace.attributes.attributes}
        return dict(zip(found, (yield from self._context.decode_all(list(found.values()))), strict=True))

    def __setattr__(self, name: str, value: Any) -> None:
        """Refuses `namespace.x = 1`, which would change only this instance."""
        if not name.startswith("_") and hasattr(self, "name"):
            raise AttributeError(f"Write `namespace.set({name!r}, value)` to store a value in the cluster.")
        super().__setattr__(name, value)
