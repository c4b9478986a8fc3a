# SPDX-License-Identifier: Apache-2.0
"""Values and arrays, whose cells have a typecode of the module `array`."""

from __future__ import annotations

import array
from collections.abc import Iterable, Iterator
from typing import Any

from holdfast._api.containers import ReadSequence
from holdfast._api.lists import as_index, as_slice
from holdfast._api.objects import SharedObject
from holdfast._api.plans import Blocking, M, Plan, operation
from holdfast._api.steps import step_operation
from holdfast._core import pb


def as_cells(typecode: str, values: Iterable[Any]) -> pb.Cells:
    if typecode in ("u", "w"):
        return pb.Cells(text="".join(values))
    field = "reals" if typecode in ("f", "d") else "unsigned" if typecode in ("L", "Q") else "integers"
    return pb.Cells(**{field: {"values": array.array(typecode, list(values)).tolist()}})


class _Cells(SharedObject[M]):
    @property
    def typecode(self) -> str:
        return str(getattr(self._parameters, self._field).typecode)

    def _operand(self, value: Any) -> pb.Value:
        """Returns a number as a cell stores it, so that a condition finds it equal."""
        return self._encode(array.array(self.typecode, [value])[0] if self.typecode in ("f", "d") else value)


class Value(_Cells[M]):
    """One cell. A value that does not fit the typecode raises TypeError or OverflowError. "O" accepts any value."""

    _field = "value"

    @step_operation
    def get(self) -> Plan[Any]:
        return (yield from self._context.decode((yield self._ask(get={})).value.value))

    @step_operation
    def set(self, value: Any) -> Plan[None]:
        yield self._send(set={"value": self._encode(value)})

    @step_operation
    def add(self, delta: float = 1) -> Plan[Any]:
        """Adds to a number atomically, and returns the sum."""
        return self._context.codec.decode((yield self._send(add_and_get={"delta": self._encode(delta)})).value.value)

    @step_operation
    def get_and_set(self, value: Any) -> Plan[Any]:
        reply = yield self._take(get_and_set={"value": self._encode(value)})
        return (yield from self._context.decode(reply.value.value))

    @step_operation
    def compare_and_set(self, expected: Any, value: Any) -> Plan[bool]:
        """Replaces the value if it is the expected one. Returns whether it was."""
        fields = {"expected": self._encode(expected), "update": self._encode(value)}
        return bool((yield self._send(compare_and_set=fields)).decided)

    @operation
    def baseline(self) -> Plan[tuple[Any, int]]:
        """Returns the value and its revision. `watch(after=revision)` has all later changes."""
        yield self._subscribe()
        answer = yield self._ask(get={})
        return (yield from self._context.decode(answer.value.value)), answer.revision

    @property
    def value(self: Any) -> Any:
        """Calls `get` or `set`. So `value += 1` is not atomic; use `add`."""
        self._require_blocking()
        return self.get()

    @value.setter
    def value(self: Any, value: Any) -> None:
        self._require_blocking()
        self.set(value)


class Array(_Cells[M], ReadSequence[M]):
    """Fixed number of cells, each with the operations of a Value. Each method is atomic."""

    _field = "array"

    @step_operation
    def get(self, index: int | slice) -> Plan[Any]:
        """Returns a cell, or a list for a slice. A step cannot have a slice."""
        if not isinstance(index, slice):
            return self._context.codec.decode((yield self._ask(get={"index": as_index(index)})).array.value)

        def advance(query: pb.Query, answer: pb.Answer) -> object:
            query.array.get_range.skip = answer.array.page.next
            return answer.array.page.next

        values: list[Any] = []
        for page in (yield from self._pages(advance, get_range={"slice": as_slice(index)})):
            cells = page.array.page.cells
            values += cells.text or cells.integers.values or cells.unsigned.values or cells.reals.values
        return values

    @step_operation
    def set(self, index: int | slice, value: Any) -> Plan[None]:
        """Sets a cell, or all cells of a slice to values of at most 1 MiB."""
        if isinstance(index, slice):
            yield self._send(set_range={"slice": as_slice(index), "cells": as_cells(self.typecode, value)})
        else:
            yield self._send(set={"index": as_index(index), "value": self._encode(value)})

    @step_operation
    def add(self, index: int, delta: float = 1) -> Plan[Any]:
        reply = yield self._send(add_and_get={"index": as_index(index), "delta": self._encode(delta)})
        return self._context.codec.decode(reply.array.value)

    @step_operation
    def get_and_set(self, index: int, value: Any) -> Plan[Any]:
        reply = yield self._send(get_and_set={"index": as_index(index), "value": self._encode(value)})
        return self._context.codec.decode(reply.array.value)

    @step_operation
    def compare_and_set(self, index: int, expected: Any, value: Any) -> Plan[bool]:
        fields = {"index": as_index(index), "expected": self._encode(expected), "update": self._encode(value)}
        return bool((yield self._send(compare_and_set=fields)).decided)

    def __len__(self) -> int:
        return int(self._parameters.array.length)

    def __getitem__(self: Array[Blocking], index: int | slice) -> Any:
        self._require_blocking()
        return self.get(index)

    def __setitem__(self: Array[Blocking], index: int | slice, value: Any) -> None:
        self._require_blocking()
        self.set(index, value)

    def __iter__(self: Array[Blocking]) -> Iterator[Any]:
        return iter(self[:])
