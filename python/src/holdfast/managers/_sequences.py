# SPDX-License-Identifier: Apache-2.0
"""The referents of list and Array."""

from __future__ import annotations

import array
import contextlib
import operator
import sys
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from holdfast._core import pb
from holdfast.errors import InvalidArgumentError, OutOfBoundsError, TooLargeError, WrongTypeError
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Referent, copied, standard
from holdfast.managers._values import (
    PAGE_ROWS,
    Encoder,
    attempts,
    decode,
    decoded_pages,
    fits,
    in_batches,
    pages,
    read,
    take,
)

_ALL = slice(None)
_ARRAY_SPAN = 1 << 20


def _clamped(index: Any) -> int:
    return max(-(1 << 62), min(operator.index(index), 1 << 62))


def _index(index: Any, empty: Any) -> int:
    if not hasattr(index, "__index__"):
        operator.getitem(empty, index)  # raises
    return _clamped(index)


def _slice(part: slice) -> pb.Slice:
    part.indices(0)  # checks the types and the step
    bounds = {"start": part.start, "stop": part.stop, "step": part.step}
    return pb.Slice(**{name: _clamped(bound) for name, bound in bounds.items() if bound is not None})


def _range(indexes: range) -> pb.Slice:
    return _slice(slice(indexes.start, indexes.stop if indexes.stop >= 0 else None, indexes.step))


def _compared(value: pb.Value) -> Any:
    """Returns the parts of a value that the cluster compares."""
    if value.HasField("list"):
        return tuple(map(_compared, value.list.elements))
    if value.HasField("map"):
        return frozenset((_compared(entry.key), _compared(entry.value)) for entry in value.map.entries)
    return value.SerializeToString()


class List(Referent):
    """A list. Searches compare in this process, because the cluster cannot run `__eq__`."""

    kind, field, typeid, base = pb.KIND_LIST, "list", "list", standard.ListProxy
    added = "clear copy"

    @classmethod
    def publish(cls, anchor: Anchor, local: list[Any], name: str) -> Referent:
        return cls.create(anchor, name, lambda new: new.extend(local), list=pb.ListParameters())

    def _change(self, **operation: Any) -> pb.ListReply:
        return self.anchor.call(self.command(**operation), waits=True).list  # it may wait for a large command

    def _read(self, part: slice) -> tuple[list[pb.Value], list[Any], int]:
        """Returns the stored elements, their objects, and the version of the list."""
        wanted, version = _slice(part), 0

        def page(ask: Callable[[pb.Query], pb.Answer], skip: int | None) -> tuple[Any, int]:
            nonlocal version
            found = ask(self.query(page=pb.ListPage(slice=wanted, skip=skip, limit=PAGE_ROWS))).list.elements
            version, end = found.version, (skip or 0) + len(found.elements)
            return found.elements, end if end < found.total else 0

        return *decoded_pages(self.anchor, page, lambda value: value), version

    def getvalue(self) -> list[Any]:
        return self._read(_ALL)[1]

    def len(self) -> int:
        return int(self.ask(size=pb.ListSize()).extent.size)

    def getitem(self, index: Any, /) -> Any:
        if isinstance(index, slice):
            return self._read(index)[1]
        with contextlib.suppress(OutOfBoundsError):
            return read(self.anchor, self.query(get=pb.ListGet(index=_index(index, []))), lambda a: [a.list.value])[0]
        raise IndexError("list index out of range")

    def setitem(self, index: Any, item: Any, /) -> None:
        with Encoder(self.anchor) as encode, contextlib.suppress(OutOfBoundsError):
            if isinstance(index, slice):
                items: list[Any] = []
                items[:] = copied(item)
                self._assign(index, [encode(each) for each in items])
            else:
                self._change(set=pb.ListSet(index=_index(index, []), value=encode(item)))
            return
        raise IndexError("list assignment index out of range")

    def _assign(self, part: slice, values: list[pb.Value]) -> None:
        if fits(values):
            with contextlib.suppress(InvalidArgumentError, TooLargeError):
                self._change(set_slice=pb.ListSetSlice(slice=_slice(part), values=values))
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
            self._change(set_slice=pb.ListSetSlice(slice=_range(now), values=batch))
            indexes = rest

        if values:
            in_batches(values, send)
        else:
            self.delitem(part)

    def delitem(self, index: Any, /) -> None:
        with contextlib.suppress(OutOfBoundsError):
            if not isinstance(index, slice):
                self._change(pop=pb.ListPop(index=_index(index, [])))
            elif index == _ALL:
                self.clear()
            else:
                self._change(delete_slice=pb.ListDeleteSlice(slice=_slice(index)))
            return
        raise IndexError("list assignment index out of range")

    def append(self, item: object, /) -> None:
        self.extend([item])

    def extend(self, items: Iterable[object], /) -> None:
        with Encoder(self.anchor) as encode:
            in_batches([encode(each) for each in copied(items)], lambda batch: self._change(extend={"values": batch}))

    def insert(self, index: int, item: object, /) -> None:
        with Encoder(self.anchor) as encode:
            self._change(insert=pb.ListInsert(index=_clamped(index), values=[encode(item)]))

    def pop(self, index: int = -1, /) -> Any:
        command = self.command(pop=pb.ListPop(index=_clamped(index)))
        with contextlib.suppress(OutOfBoundsError):
            return take(self.anchor, command, lambda reply: [reply.list.value], waits=True)[1][0]
        raise IndexError("pop index out of range" if index not in (0, -1) and self.len() else "pop from empty list")

    def remove(self, item: object, /) -> None:
        for _ in attempts():
            values, items, version = self._read(_ALL)
            if item not in items:
                items.remove(item)  # raises
            at = items.index(item)
            value = values[at]
            # Removing by value does not conflict with other changes, but for the cluster a tuple equals a list.
            if _compared(value) in map(_compared, values[:at]):
                reply = self._change(if_version=version, pop=pb.ListPop(index=at))
            else:
                reply = self._change(remove=pb.ListRemove(value=value))
            if reply.done:
                return

    def clear(self) -> None:
        self._change(clear=pb.ListClear())

    def reverse(self) -> None:
        self._change(reverse=pb.ListReverse())

    def imul(self, times: int, /) -> None:
        self._change(repeat=pb.ListRepeat(times=_clamped(times)))

    def sort(self, *, key: Callable[[Any], Any] | None = None, reverse: bool = False) -> None:
        if key is None:
            with contextlib.suppress(WrongTypeError):
                self._change(sort=pb.ListSort(descending=bool(reverse)))
                return
        for _ in attempts():
            items, version = self._read(_ALL)[1:]
            keys = items if key is None else [key(each) for each in items]
            order = sorted(range(len(keys)), key=keys.__getitem__, reverse=reverse)
            if len(order) < 2 or self._change(if_version=version, arrange=pb.ListArrange(order=order)).done:
                return


class Array(Referent):
    """An array. Unlike CPython's, it keeps its length."""

    kind, field, typeid, base = pb.KIND_ARRAY, "array", "Array", standard.ArrayProxy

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

    def getitem(self, index: Any, /) -> Any:
        def page(ask: Callable[[pb.Query], pb.Answer], skip: int | None) -> tuple[Any, int]:
            found = ask(self.query(get_range=pb.ArrayGetRange(slice=_slice(index), skip=skip))).array.page
            cells = found.cells
            return cells.text or cells.integers.values or cells.unsigned.values or cells.reals.values, found.next

        if isinstance(index, slice):
            return self._local(pages(self.anchor, page))
        with contextlib.suppress(OutOfBoundsError):
            return decode(self.anchor, [self.ask(get=pb.ArrayGet(index=_index(index, array.array("b")))).value])[0]
        raise IndexError("array index out of range")

    def setitem(self, index: Any, item: Any, /) -> None:
        cells, length = self._local(), self.len()
        if isinstance(index, slice):
            cells[:] = item  # checks the type and the typecode
            indexes = range(length)[index]
        elif -length <= (at := _index(index, cells)) < length:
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
            self.call(set_range={"slice": _range(indexes[at : at + count]), "cells": _cells(cells[at : at + count])})


def _cells(cells: array.array[Any]) -> pb.Cells:
    if cells.typecode in "uw":
        return pb.Cells(text=cells.tounicode())
    field = "reals" if cells.typecode in "fd" else "unsigned" if cells.typecode in "LQ" else "integers"
    return pb.Cells(**{field: {"values": cells.tolist()}})
