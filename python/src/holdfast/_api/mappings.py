# SPDX-License-Identifier: Apache-2.0
"""Dicts, sorted dicts, sets and namespaces."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from holdfast._api.caches import CachedDict
from holdfast._api.objects import MISSING, SharedObject
from holdfast._api.plans import PAGE, Blocking, M, Plan, after, nanos, operation
from holdfast._api.registrations import Registration
from holdfast._api.steps import step_operation
from holdfast._codec import Opaque
from holdfast._core import pb
from holdfast.errors import DecodingError


class _Keyed(SharedObject[M]):
    _exact_keys = False

    def _key(self, key: Any) -> pb.Value:
        return self._encode(key) if self._exact_keys else self._context.codec.encode_key(key)

    def _require_distinct(self, found: int, stored: int) -> None:
        if found != stored:
            raise DecodingError(f"{self!r} has keys that are equal only in Python, such as 1 and 1.0. Iterate over it.")


class Dict(_Keyed[M]):
    """Dict in the order of insertion. Each method is atomic, and reads of all entries return a copy of one instant.

    Each write replaces the life of its entry: it expires after `ttl` seconds, and ends with the session if it is
    `bound`. Methods with an `expected` value compare encoded values, so 1 differs from 1.0 there.
    """

    _field = "dict"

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
        yield from self._write("put", ttl, bound, **self._entry(key, value))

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
        self, entries: Mapping[Any, Any] | Iterable[tuple[Any, Any]], *, ttl: float | None = None, bound: bool = False
    ) -> Plan[None]:
        """Writes all entries or none: at most 5,000 entries and 3 MiB."""
        pairs = entries.items() if hasattr(entries, "items") else entries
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
        """Writes a bound entry, and writes it again in each new session. Closes an earlier registration of the key."""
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


class Set(_Keyed[M]):
    """Set whose elements have the rules of a dict's keys. Each method is atomic, and takes at most 5,000 elements."""

    _field = "set"

    @step_operation
    def add(self, element: Any) -> Plan[bool]:
        """Adds an element. Returns whether it was absent."""
        return bool((yield from self._change("add", [element])).added)

    @step_operation
    def discard(self, element: Any) -> Plan[bool]:
        """Removes an element. Returns whether it was present."""
        return bool((yield from self._change("remove", [element])).removed)

    @operation
    def remove(self, element: Any) -> Plan[None]:
        if not (yield from self._change("remove", [element])).removed:
            raise KeyError(element)

    @step_operation
    def update(self, elements: Iterable[Any]) -> Plan[int]:
        """Adds elements. Returns how many were absent."""
        return int((yield from self._change("add", elements)).added)

    @step_operation
    def difference_update(self, elements: Iterable[Any]) -> Plan[int]:
        """Removes elements. Returns how many were present."""
        return int((yield from self._change("remove", elements)).removed)

    @step_operation
    def pop(self) -> Plan[Any]:
        """Removes the element that was added last. Raises KeyError if there is none."""
        reply = (yield self._send(pop={})).set
        if not reply.HasField("popped"):
            raise KeyError("pop from an empty set")
        return self._context.codec.decode_key(reply.popped)

    @step_operation
    def clear(self) -> Plan[None]:
        yield self._send(update={"clear": True})

    @step_operation
    def contains(self, element: Any) -> Plan[bool]:
        return bool((yield self._ask(contains={"element": self._key(element)})).set.contains)

    @step_operation
    def size(self) -> Plan[int]:
        return int((yield self._ask(size={})).set.size)

    @operation
    def copy(self) -> Plan[set[Any]]:
        """Returns the elements at one instant."""
        elements = yield from self._read()
        copy = set(elements)
        self._require_distinct(len(copy), len(elements))
        return copy

    def _change(self, verb: str, elements: Iterable[Any]) -> Plan[pb.SetReply]:
        return (yield self._send(update={verb: [self._key(each) for each in elements]})).set

    def _read(self) -> Plan[list[Any]]:
        pages = yield from self._pages(lambda q, a: after(q.set.page, a.set.elements.next), page={"limit": PAGE})
        return [self._context.codec.decode_key(each) for page in pages for each in page.set.elements.elements]

    def __contains__(self: Set[Blocking], element: Any) -> bool:
        self._require_blocking()
        return self.contains(element)

    def __len__(self: Set[Blocking]) -> int:
        self._require_blocking()
        return self.size()

    def __iter__(self: Set[Blocking]) -> Iterator[Any]:
        self._require_blocking()
        return iter(self._context.runner.run(self._read()))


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
