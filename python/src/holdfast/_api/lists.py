# SPDX-License-Identifier: Apache-2.0
"""Lists."""

from __future__ import annotations

import operator
from collections.abc import Iterable, Iterator, MutableSequence
from typing import Any

from holdfast._api.containers import Container
from holdfast._api.objects import SharedObject
from holdfast._api.plans import PAGE, Blocking, M, Plan, Request, operation
from holdfast._api.steps import step_operation
from holdfast._core import pb


def as_index(index: int) -> int:
    """Raises TypeError for None, which a message would take as the index 0."""
    return max(-(1 << 62), min(operator.index(index), 1 << 62))


def as_slice(part: slice) -> pb.Slice:
    start, stop, step = (None if each is None else as_index(each) for each in (part.start, part.stop, part.step))
    return pb.Slice(start=start, stop=stop, step=step)


class List(SharedObject[M], Container[M]):
    """List with Python's indexes and slices. Each method is atomic, and adds at most 10,000 values and 3 MiB.

    The cluster searches and sorts encoded values: 1 differs from 1.0, and pickles are equal if their bytes are.
    """

    _field = "list"
    _abc = MutableSequence

    @step_operation
    def get(self, index: int | slice) -> Plan[Any]:
        """Returns `self[index]`. A step cannot have a slice."""
        if isinstance(index, slice):
            return (yield from self._read(index))
        return (yield from self._context.decode((yield self._ask(get={"index": as_index(index)})).list.value))

    @step_operation
    def set(self, index: int | slice, value: Any) -> Plan[None]:
        """Does `self[index] = value`."""
        if isinstance(index, slice):
            yield self._send(set_slice={"slice": as_slice(index), "values": [self._encode(each) for each in value]})
        else:
            yield self._discard(set={"index": as_index(index), "value": self._encode(value)})

    @step_operation
    def delete(self, index: int | slice) -> Plan[None]:
        """Does `del self[index]`."""
        if isinstance(index, slice):
            yield self._send(delete_slice={"slice": as_slice(index)})
        else:
            yield self._discard(pop={"index": as_index(index)})

    @step_operation
    def compare_and_set(self, index: int, expected: Any, value: Any) -> Plan[bool]:
        """Replaces an element if it is the expected one. Returns whether it was."""
        fields = {"index": as_index(index), "expected": self._encode(expected), "value": self._encode(value)}
        return bool((yield self._send(set=fields)).list.done)

    @step_operation
    def append(self, value: Any) -> Plan[None]:
        yield self._send(extend={"values": [self._encode(value)]})

    @step_operation
    def extend(self, values: Iterable[Any]) -> Plan[None]:
        yield self._send(extend={"values": [self._encode(each) for each in values]})

    @step_operation
    def insert(self, index: int, value: Any) -> Plan[None]:
        yield self._send(insert={"index": as_index(index), "values": [self._encode(value)]})

    @step_operation
    def pop(self, index: int = -1) -> Plan[Any]:
        return (yield from self._context.decode((yield self._take(pop={"index": as_index(index)})).list.value))

    @operation
    def remove(self, value: Any) -> Plan[None]:
        if not (yield self._send(remove={"value": self._encode(value)})).list.done:
            raise ValueError(f"{value!r} is not in list")

    @step_operation
    def clear(self) -> Plan[None]:
        yield self._send(clear={})

    @operation
    def reverse(self) -> Plan[None]:
        yield self._send(reverse={})

    @operation
    def sort(self, *, reverse: bool = False) -> Plan[None]:
        """Sorts elements that all have one of the types int, float, str, bytes and bool. Others raise TypeError."""
        yield self._send(sort={"descending": reverse})

    @step_operation
    def size(self) -> Plan[int]:
        return int((yield self._ask(size={})).list.extent.size)

    @operation
    def copy(self) -> Plan[list[Any]]:
        return self._read(slice(None))

    @operation
    def index(self, value: Any, start: int = 0, stop: int | None = None) -> Plan[int]:
        found = yield from self._find(value, start, stop)
        if not found.HasField("index"):
            raise ValueError(f"{value!r} is not in list")
        return int(found.index)

    @operation
    def contains(self, value: Any) -> Plan[bool]:
        return bool((yield from self._find(value, 0, None)).HasField("index"))

    @operation
    def count(self, value: Any) -> Plan[int]:
        count = {"value": self._encode(value)}
        pages = yield from self._pages(lambda query, answer: _go_on(query.list.count, answer.list.counted), count=count)
        return sum(page.list.counted.count for page in pages)

    def _find(self, value: Any, start: int, stop: int | None) -> Plan[pb.ListFound]:
        find = {"value": self._encode(value), "start": as_index(start)}
        find["stop"] = None if stop is None else as_index(stop)
        pages = yield from self._pages(lambda query, answer: _go_on(query.list.find, answer.list.found), find=find)
        return pages[-1].list.found

    def _read(self, part: slice) -> Plan[list[Any]]:
        def advance(query: pb.Query, answer: pb.Answer) -> object:
            query.list.page.skip += len(answer.list.elements.elements)
            return query.list.page.skip < answer.list.elements.total

        pages = yield from self._pages(advance, page={"slice": as_slice(part), "limit": PAGE})
        return (yield from self._context.decode_all([each for page in pages for each in page.list.elements.elements]))

    def _send(self, **fields: Any) -> Request:
        return Request(self._command(**fields), waits=True)  # any command can be parked behind a large one

    def __getitem__(self: List[Blocking], index: int | slice) -> Any:
        self._require_blocking()
        return self.get(index)

    def __setitem__(self: List[Blocking], index: int | slice, value: Any) -> None:
        self._require_blocking()
        self.set(index, value)

    def __delitem__(self: List[Blocking], index: int | slice) -> None:
        self._require_blocking()
        self.delete(index)

    def __iadd__(self: List[Blocking], values: Iterable[Any]) -> List[Blocking]:
        self._require_blocking()
        self.extend(values)
        return self

    def __contains__(self: List[Blocking], value: Any) -> bool:
        self._require_blocking()
        return self.contains(value)

    def __len__(self: List[Blocking]) -> int:
        self._require_blocking()
        return self.size()

    def __iter__(self: List[Blocking]) -> Iterator[Any]:
        return iter(self[:])

    def __reversed__(self: List[Blocking]) -> Iterator[Any]:
        return iter(self[::-1])


def _go_on(search: Any, result: Any) -> object:
    search.start = result.next
    return result.HasField("next")
