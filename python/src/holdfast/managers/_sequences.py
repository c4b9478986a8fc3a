# SPDX-License-Identifier: Apache-2.0
"""The referents of list and Array."""

from __future__ import annotations

import array
import contextlib
import itertools
import operator
import sys
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from holdfast import _api
from holdfast._api import writes
from holdfast._api.lists import as_index
from holdfast._api.plans import PAGE
from holdfast._core import pb
from holdfast.errors import InvalidArgumentError, OutOfBoundsError, TooLargeError, WrongTypeError
from holdfast.managers._anchor import Anchor
from holdfast.managers._batches import fits, in_batches
from holdfast.managers._proxy import Referent, attempts, copied, standard
from holdfast.managers._values import PIECES

_ALL = slice(None)
_ARRAY_SPAN = 1 << 20


def _index(index: Any, empty: Any) -> Any:
    """Returns an index or a slice. Raises CPython's error for a wrong one."""
    if not hasattr(index, "__index__"):
        operator.getitem(empty, index)
    return index


def _range(indexes: range) -> slice:
    return slice(indexes.start, indexes.stop if indexes.stop >= 0 else None, indexes.step)


def _compared(value: pb.Value) -> Any:
    """Returns the parts of a value that the cluster compares."""
    if value.HasField("list"):
        return tuple(map(_compared, value.list.elements))
    if value.HasField("map"):
        return frozenset((_compared(entry.key), _compared(entry.value)) for entry in value.map.entries)
    return value.SerializeToString()


class List(Referent):
    """A list. Searches compare in this process, because the cluster cannot run `__eq__`."""

    kind, operations, typeid, base = pb.KIND_LIST, _api.List, "list", standard.ListProxy
    shared: _api.List
    added = "clear copy"
    same = "clear reverse insert"
    bulk_operation = "extend"
    pipelined = ("append",)

    @classmethod
    def publish(cls, anchor: Anchor, local: list[Any], name: str) -> Referent:
        return cls.create(anchor, name, lambda new: new.extend(local), list=pb.ListParameters())

    def _stored(self) -> tuple[list[pb.Value], list[Any], int]:
        """Returns the stored elements, their objects, and the version of the list."""

        def advance(query: pb.Query, answer: pb.Answer) -> object:
            query.list.page.skip += len(answer.list.elements.elements)
            return query.list.page.skip < answer.list.elements.total

        pages = self.anchor.runner.run(self.shared._pages(advance, page={"slice": {}, "limit": PAGE}))
        values = [each for page in pages for each in page.list.elements.elements]
        return values, self.anchor.values.decode_all(values), pages[0].list.elements.version

    def getvalue(self) -> list[Any]:
        return self.read_all(self.shared.copy)

    def len(self) -> int:
        return self.shared.size()

    def page(self, start: int, count: int) -> tuple[Sequence[Any], bool]:
        """Returns up to `count` elements for an iterator, and whether they are the last ones."""
        found = self.ask(page={"slice": {"start": start}, "limit": count}).elements
        small = list(itertools.takewhile(lambda value: value.opaque.codec != PIECES, found.elements))
        if small or not found.total:
            with contextlib.suppress(Exception):  # the loop gets the error when it reaches that element
                return self.anchor.values.decode_all(small), len(small) == found.total
        with contextlib.suppress(OutOfBoundsError):
            return [self.read(self.shared.get, start)], False
        return [], True

    def getitem(self, index: Any, /) -> Any:
        if isinstance(_index(index, []), slice):
            return self.read_all(lambda: self.shared.get(index))
        with contextlib.suppress(OutOfBoundsError):
            return self.read(self.shared.get, index)
        raise IndexError("list index out of range")

    def setitem(self, index: Any, item: Any, /) -> None:
        with contextlib.suppress(OutOfBoundsError):
            if isinstance(_index(index, []), slice):
                items: list[Any] = []
                items[:] = copied(item)
                self._assign(index, list(map(self.anchor.values.encode, items)))
            else:
                self.shared.set(index, item)
            return
        raise IndexError("list assignment index out of range")

    def _assign(self, part: slice, values: list[pb.Value]) -> None:
        if fits(values):
            with contextlib.suppress(InvalidArgumentError, TooLargeError):
                self.shared.set(part, values)
                return
        indexes = range(self.len())[part]
        if indexes.step != 1 and len(indexes) != len(values):
            raise ValueError(
                f"attempt to assign sequence of size {len(values)} to extended slice of size {len(indexes)}"
            )

        def send(batch: Sequence[pb.Value]) -> None:
            nonlocal indexes
            end = indexes.start + len(batch)
            now, rest = (
                (indexes, range(end, end)) if indexes.step == 1 else (indexes[: len(batch)], indexes[len(batch) :])
            )
            self.shared.set(_range(now), batch)
            indexes = rest

        if values:
            in_batches(values, send)
        else:
            self.delitem(part)

    def delitem(self, index: Any, /) -> None:
        with contextlib.suppress(OutOfBoundsError):
            return self.shared.clear() if _index(index, []) == _ALL else self.shared.delete(index)
        raise IndexError("list assignment index out of range")

    def append(self, item: object, /) -> None:
        if not self.anchor.place.pipeline:
            self.anchor.runner.write(writes.list_append(self.id, self.anchor.values.serialize(item)), waits=True)
        elif not self.defers(value := self.anchor.values.encode(item)):
            self.shared.append(value)

    def extend(self, items: Iterable[object], /) -> None:
        in_batches(list(map(self.anchor.values.encode, copied(items))), self.shared.extend)

    def pop(self, index: int = -1, /) -> Any:
        with contextlib.suppress(OutOfBoundsError):
            return self.take(self.shared.pop, index)
        raise IndexError("pop index out of range" if index not in (0, -1) and self.len() else "pop from empty list")

    def remove(self, item: object, /) -> None:
        for _ in attempts():
            values, items, version = self.read_all(self._stored)
            if item not in items:
                items.remove(item)  # raises
            at = items.index(item)
            value = values[at]
            # Removing by value does not conflict with other changes, but for the cluster a tuple equals a list.
            if _compared(value) in map(_compared, values[:at]):
                reply = self.call(if_version=version, pop=pb.ListPop(index=at))
            else:
                reply = self.call(remove=pb.ListRemove(value=value))
            if reply.done:
                return

    def imul(self, times: int, /) -> None:
        self.call(repeat=pb.ListRepeat(times=as_index(times)))

    def sort(self, *, key: Callable[[Any], Any] | None = None, reverse: bool = False) -> None:
        if key is None:
            with contextlib.suppress(WrongTypeError):
                self.shared.sort(reverse=bool(reverse))
                return
        for _ in attempts():
            items, version = self.read_all(self._stored)[1:]
            keys = items if key is None else [key(each) for each in items]
            order = sorted(range(len(keys)), key=keys.__getitem__, reverse=reverse)
            if len(order) < 2 or self.call(if_version=version, arrange=pb.ListArrange(order=order)).done:
                return


class Array(Referent):
    """An array. Unlike CPython's, it keeps its length."""

    kind, operations, typeid, base = pb.KIND_ARRAY, _api.Array, "Array", standard.ArrayProxy
    shared: _api.Array

    @classmethod
    def publish(cls, anchor: Anchor, local: array.array[Any], name: str) -> Referent:
        parameters = pb.ArrayParameters(typecode=local.typecode, length=len(local))
        return cls.create(anchor, name, lambda new: new.setitem(_ALL, local), array=parameters)

    def _local(self, items: Iterable[Any] = ()) -> array.array[Any]:
        typecode = self.parameters.array.typecode
        return array.array("u" if typecode == "w" and sys.version_info < (3, 13) else typecode, items)

    def getvalue(self) -> Any:
        return self.getitem(_ALL)

    def len(self) -> int:
        return int(self.parameters.array.length or self.ask(length=pb.ArrayLength()).length)

    def page(self, start: int, count: int) -> tuple[Sequence[Any], bool]:
        cells = self.shared.get(slice(start, start + count))
        return cells, len(cells) < count

    def getitem(self, index: Any, /) -> Any:
        with contextlib.suppress(OutOfBoundsError):
            found = self.shared.get(_index(index, array.array("b")))
            return self._local(found) if isinstance(index, slice) else found
        raise IndexError("array index out of range")

    def setitem(self, index: Any, item: Any, /) -> None:
        cells, length = self._local(), self.len()
        if isinstance(index, slice):
            cells[:] = item  # checks the type and the typecode
            indexes = range(length)[index]
        elif -length <= (at := as_index(_index(index, cells))) < length:
            cells.append(item)
            indexes = range(at % length, at % length + 1)
        else:
            raise IndexError("array assignment index out of range")
        if len(cells) != len(indexes):
            sizes = f"attempt to assign array of size {len(cells)} to %s of size {len(indexes)}"
            if cells and indexes.step != 1:
                raise ValueError(sizes % "extended slice")
            raise ValueError(sizes % "slice" + ": an Array of Holdfast keeps its length. Use a list.")
        count = max(1, min(self.anchor.link.limits.max_value_bytes // 11, _ARRAY_SPAN // abs(indexes.step)))
        for at in range(0, len(cells), count):
            self.shared.set(_range(indexes[at : at + count]), cells[at : at + count])
