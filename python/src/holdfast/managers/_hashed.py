# SPDX-License-Identifier: Apache-2.0
"""The referents of dict and set."""

from __future__ import annotations

import collections.abc
import types
from collections.abc import Callable, Iterable, Iterator, Sequence
from multiprocessing.reduction import ForkingPickler
from typing import Any

from holdfast._core import pb
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Referent, copied, standard
from holdfast.managers._values import (
    PAGE_ROWS,
    Encoder,
    attempts,
    decode_keys,
    decoded_pages,
    fits,
    in_batches,
    optional,
    pages,
    read,
    take,
)

_ABSENT = object()
SetProxy: Any = getattr(standard, "SetProxy", None) or collections.abc.MutableSet.register(
    type("SetProxy", (standard.BaseProxy,), {"__class_getitem__": classmethod(types.GenericAlias)})
)
"""The standard proxy of a set, or a substitute before Python 3.14."""


def _returned(default: object) -> Any:
    """Returns a copy, as the standard manager does. A program may change it, and pass the original again."""
    return default if default is None or default is _ABSENT else ForkingPickler.loads(ForkingPickler.dumps(default))


class Dict(Referent):
    kind, field, typeid, base = pb.KIND_DICT, "dict", "dict", standard.DictProxy
    added = "__ior__ __or__ __ror__ __reversed__ fromkeys"
    _changes = 0

    @classmethod
    def publish(cls, anchor: Anchor, local: dict[Any, Any], name: str) -> Referent:
        return cls.create(anchor, name, lambda new: new.update(local), dict=pb.DictParameters())

    def command(self, **operation: Any) -> pb.Command:
        self._changes += 1
        return super().command(**operation)

    def _key(self, key: object) -> pb.Value:
        if type(key) is not str:
            dict.fromkeys([key])  # raises if it is not hashable
        return Encoder(self.anchor).key(key)

    def _page(self, ask: Callable[[pb.Query], pb.Answer], after: int | None) -> tuple[Any, int]:
        found = ask(self.query(page=pb.DictPage(after=after, limit=PAGE_ROWS))).dict.entries
        return found.entries, found.next

    def _take(self, **operation: Any) -> tuple[pb.Reply, list[Any]]:
        return take(self.anchor, self.command(**operation), lambda reply: optional(reply.dict, "previous"))

    def getvalue(self) -> dict[Any, Any]:
        return dict(self.items())

    def keys(self) -> list[Any]:
        return decode_keys(entry.key for entry in pages(self.anchor, self._page))

    def values(self) -> list[Any]:
        return decoded_pages(self.anchor, self._page, lambda entry: entry.value)[1]

    def items(self) -> list[tuple[Any, Any]]:
        entries, values = decoded_pages(self.anchor, self._page, lambda entry: entry.value)
        return list(zip(decode_keys(entry.key for entry in entries), values, strict=True))

    def iter(self) -> Iterator[Any]:
        return self._iterate(self._changes, self.keys())

    def _iterate(self, changes: int, keys: list[Any]) -> Iterator[Any]:
        """Yields the keys of one instant. Only a change by this process costs a query."""
        for at in range(len(keys) + 1):
            if changes != self._changes:
                changes = self._changes
                if self.len() != len(keys):
                    raise RuntimeError("dictionary changed size during iteration")
            yield from keys[at : at + 1]

    def len(self) -> int:
        return int(self.ask(size=pb.DictSize()).size)

    def contains(self, key: object, /) -> bool:
        return bool(self.ask(contains_key={"key": self._key(key)}).contains)

    def get(self, key: object, default: object = None, /) -> Any:
        found = read(self.anchor, self.query(get={"key": self._key(key)}), lambda a: optional(a.dict.found, "value"))
        return found[0] if found else _returned(default)

    def getitem(self, key: object, /) -> Any:
        if (found := self.get(key, _ABSENT)) is _ABSENT:
            raise KeyError(key)
        return found

    def setitem(self, key: object, item: object, /) -> None:
        with Encoder(self.anchor) as encode:
            self.call(put={"key": self._key(key), "value": encode(item)})

    def delitem(self, key: object, /) -> None:
        if not self.call(remove={"key": self._key(key)}).dict.done:
            raise KeyError(key)

    def pop(self, key: object, default: object = _ABSENT, /) -> Any:
        _, found = self._take(remove={"key": self._key(key)})
        if not found and default is _ABSENT:
            raise KeyError(key)
        return found[0] if found else _returned(default)

    def popitem(self) -> tuple[Any, Any]:
        reply, found = self._take(pop_item=pb.DictPopItem())
        return (decode_keys([reply.dict.key])[0], found[0]) if found else {}.popitem()

    def setdefault(self, key: object, default: object = None, /) -> Any:
        with Encoder(self.anchor) as encode:
            _, found = self._take(put_if_absent={"key": self._key(key), "value": encode(default)})
        return found[0] if found else _returned(default)

    def update(self, other: Any = (), /, **more: object) -> None:
        with Encoder(self.anchor) as encode:
            items = dict(copied(other), **more).items()
            entries = [pb.MapEntry(key=encode.key(key), value=encode(item)) for key, item in items]
            in_batches(entries, lambda batch: self.call(update={"entries": batch}))

    ior = update

    def clear(self) -> None:
        self.call(clear=pb.DictClear())


def _operator(method: Callable[[Set, Any], None]) -> Callable[[Set, Any], None]:
    """Returns an in-place operator. Like the standard proxy, it ignores an operand that is not a set."""

    def run(self: Set, other: Any, /) -> None:
        if isinstance(other, (set, frozenset, SetProxy)):
            method(self, other)

    return run


class Set(Referent):
    kind, field, typeid, base = pb.KIND_SET, "set", "set", SetProxy
    added = """
        __len__ __contains__ __iter__ __le__ __lt__ __ge__ __gt__ issubset issuperset isdisjoint copy
        __or__ __ror__ __ior__ union update __and__ __rand__ __iand__ intersection intersection_update
        __sub__ __rsub__ __isub__ difference difference_update add remove discard pop clear
        __xor__ __rxor__ __ixor__ symmetric_difference symmetric_difference_update
    """

    @classmethod
    def publish(cls, anchor: Anchor, local: set[Any], name: str) -> Referent:
        return cls.create(anchor, name, lambda new: new.update(local), set=pb.SetParameters())

    def _keys(self, *groups: Iterable[object]) -> list[pb.Value]:
        return list(map(Encoder(self.anchor).key, set().union(*map(copied, groups))))

    def _sought(self, item: object) -> list[pb.Value]:
        return self._keys([frozenset(item) if isinstance(item, set) else item])

    def _read(self) -> tuple[set[Any], int]:
        version = 0

        def page(ask: Callable[[pb.Query], pb.Answer], after: int | None) -> tuple[Any, int]:
            nonlocal version
            answer = ask(self.query(page=pb.SetPage(after=after, limit=PAGE_ROWS))).set
            version = answer.version
            return answer.elements.elements, answer.elements.next

        return set(decode_keys(pages(self.anchor, page))), version

    def _send(self, field: str, keys: Sequence[pb.Value]) -> None:
        in_batches(keys, lambda batch: self.call(update={field: batch}))

    def _replace(self, change: Callable[[set[Any]], set[Any]]) -> None:
        for _ in attempts():
            old, version = self._read()
            new = change(old)
            remove, add = self._keys(old - new), self._keys(new - old)
            if not fits(remove + add):
                self._send("remove", remove)
                return self._send("add", add)
            if old == new or self.call(if_version=version, update=pb.SetUpdate(remove=remove, add=add)).set.done:
                return

    def getvalue(self) -> set[Any]:
        return self._read()[0]

    def len(self) -> int:
        return int(self.ask(size=pb.SetSize()).size)

    def contains(self, item: object, /) -> bool:
        return bool(self.ask(contains={"element": self._sought(item)[0]}).contains)

    def add(self, item: object, /) -> None:
        self.update([item])

    def discard(self, item: object, /) -> None:
        self._send("remove", self._sought(item))

    def remove(self, item: object, /) -> None:
        if not self.call(update={"remove": self._sought(item)}).set.removed:
            raise KeyError(item)

    def pop(self) -> Any:
        return (decode_keys(optional(self.call(pop=pb.SetPop()).set, "popped")) or set()).pop()

    def clear(self) -> None:
        self.call(update={"clear": True})

    def update(self, *others: Iterable[object]) -> None:
        self._send("add", self._keys(*others))

    def difference_update(self, *others: Iterable[object]) -> None:
        self._send("remove", self._keys(*others))

    def intersection_update(self, *others: Iterable[object]) -> None:
        sets = [set(copied(other)) for other in others]
        self._replace(lambda old: old.intersection(*sets))

    def symmetric_difference_update(self, other: Iterable[object], /) -> None:
        self._replace(set(copied(other)).symmetric_difference)

    ior = _operator(update)
    isub = _operator(difference_update)
    iand = _operator(intersection_update)
    ixor = _operator(symmetric_difference_update)
