# SPDX-License-Identifier: Apache-2.0
"""Sets."""

from __future__ import annotations

import operator
from collections import abc
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from holdfast._api import transactions
from holdfast._api.mappings import Keyed
from holdfast._api.plans import PAGE, Blocking, M, Plan, after, operation
from holdfast._api.steps import step_operation
from holdfast._core import pb

_ATTEMPTS = 100


def _on_copies(function: Callable[[set[Any], set[Any]], Any], accepted: type = Iterable) -> Callable[[Any, Any], Any]:
    """Returns an operator that reads each operand once. The mixins of `abc.Set` send a request for each element."""

    def method(self: Set[Blocking], other: Any) -> Any:
        self._require_blocking()
        operand: Any = other
        return function(self.copy(), set(operand)) if isinstance(other, accepted) else NotImplemented

    return method


class Set(Keyed[M]):
    """Set whose elements have the rules of a dict's keys. Each method is atomic, and takes at most 5,000 elements."""

    _field = "set"
    _abc = abc.MutableSet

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
        return (yield from self._copy())[0]

    @operation
    def baseline(self) -> Plan[tuple[set[Any], int]]:
        """Returns a copy and its revision. `watch(after=revision)` has all later changes."""
        yield self._subscribe()
        return (yield from self._copy())

    @operation
    def isdisjoint(self, elements: Iterable[Any]) -> Plan[bool]:
        return (yield from self._copy())[0].isdisjoint(elements)

    def _copy(self) -> Plan[tuple[set[Any], int]]:
        elements, revision = yield from self._read()
        copy = set(elements)
        self._require_distinct(len(copy), len(elements))
        return copy, revision

    def _combine(self: Any, function: Callable[[set[Any], set[Any]], set[Any]], elements: Iterable[Any]) -> None:
        """Replaces the content atomically with `function(content, elements)`."""
        self._require_blocking()
        other = set(elements)

        def body(attempt: transactions.Attempt[Any]) -> Plan[None]:
            size = self._ask(size={})
            version = (yield size).set.version
            attempt._expect(pb.Comparison(query=size.message, operand={"integer": version}, of_revision=True))
            new = function(old := (yield from self._copy())[0], other)
            attempt.then(self.difference_update.step(old - new), self.update.step(new - old))

        self._context.runner.run(transactions.repeat(self._context, body, _ATTEMPTS))

    def _change(self, verb: str, elements: Iterable[Any]) -> Plan[pb.SetReply]:
        return (yield self._send(update={verb: [self._key(each) for each in elements]})).set

    def _read(self) -> Plan[tuple[list[Any], int]]:
        pages = yield from self._pages(lambda q, a: after(q.set.page, a.set.elements.next), page={"limit": PAGE})
        elements = [self._context.codec.decode_key(each) for page in pages for each in page.set.elements.elements]
        return elements, pages[0].revision

    def __contains__(self: Set[Blocking], element: Any) -> bool:
        self._require_blocking()
        return self.contains(element)

    def __len__(self: Set[Blocking]) -> int:
        self._require_blocking()
        return self.size()

    def __iter__(self: Set[Blocking]) -> Iterator[Any]:
        self._require_blocking()
        return iter(self._context.runner.run(self._read())[0])

    __le__, __lt__ = _on_copies(operator.le, abc.Set), _on_copies(operator.lt, abc.Set)
    __ge__, __gt__ = _on_copies(operator.ge, abc.Set), _on_copies(operator.gt, abc.Set)
    __and__ = __rand__ = _on_copies(operator.and_)
    __or__ = __ror__ = _on_copies(operator.or_)
    __xor__ = __rxor__ = _on_copies(operator.xor)
    __sub__, __rsub__ = _on_copies(operator.sub), _on_copies(lambda own, other: other - own)

    def __ior__(self: Set[Blocking], elements: Iterable[Any]) -> Set[Blocking]:  # type: ignore[misc]
        self._require_blocking()
        self.update(elements)
        return self

    def __isub__(self: Set[Blocking], elements: Iterable[Any]) -> Set[Blocking]:  # type: ignore[misc]
        self._require_blocking()
        self.difference_update(elements)
        return self

    def __iand__(self: Set[Blocking], elements: Iterable[Any]) -> Set[Blocking]:  # type: ignore[misc]
        self._combine(operator.and_, elements)
        return self

    def __ixor__(self: Set[Blocking], elements: Iterable[Any]) -> Set[Blocking]:  # type: ignore[misc]
        self._combine(operator.xor, elements)
        return self
