# SPDX-License-Identifier: Apache-2.0
"""The referents of dict and set."""

from __future__ import annotations

import collections.abc
import types
from collections.abc import Callable, Iterable, Iterator
from multiprocessing.reduction import ForkingPickler
from typing import Any

from holdfast import _api
from holdfast._api import writes
from holdfast._codec.writer import scalar
from holdfast._core import pb
from holdfast.managers._anchor import GONE, Anchor, activity
from holdfast.managers._batches import fits, in_batches
from holdfast.managers._proxy import ABSENT, Proxy, Referent, attempts, copied, standard

SetProxy: Any = getattr(standard, "SetProxy", None) or collections.abc.MutableSet.register(
    type("SetProxy", (standard.BaseProxy,), {"__class_getitem__": classmethod(types.GenericAlias)})
)
"""The standard proxy of a set, or a substitute before Python 3.14."""
_SCALAR_BYTES = 1 << 10


def _returned(default: object) -> Any:
    """Returns a copy, as the standard manager does. A program may change it, and pass the original again."""
    return default if default is None else ForkingPickler.loads(ForkingPickler.dumps(default))


def _or_default(key: object, found: object, default: object) -> Any:
    if found is ABSENT and default is ABSENT:
        raise KeyError(key)
    return _returned(default) if found is ABSENT else found


class _DictProxy(Proxy):
    _referent: Dict

    def __setitem__(self, key: object, item: object, /) -> None:
        """Stores an entry. Scalars need no handles, so they skip `_callmethod`, which is slow for a small put."""
        referent = self._referent
        anchor = referent.anchor
        if (name := scalar(key, anchor.scalar_bytes)) is None or (value := scalar(item, anchor.scalar_bytes)) is None:
            self._callmethod("__setitem__", (key, item))
            return
        referent._changes += 1
        try:
            anchor.runner.write(writes.dict_put(referent.id, name, value))
        except GONE as error:
            raise anchor.gone() from error
        finally:
            activity.calls += 1


class Dict(Referent):
    kind, operations, typeid, base = pb.KIND_DICT, _api.Dict, "dict", standard.DictProxy
    proxy = _DictProxy
    shared: _api.Dict
    added = "__ior__ __or__ __ror__ __reversed__ fromkeys"
    bulk_operation = "update"
    pipelined = ("setitem",)

    def __init__(self, anchor: Anchor, id: int, parameters: pb.Parameters = None) -> None:
        super().__init__(anchor, id, parameters)
        self._changes = 0

    @classmethod
    def publish(cls, anchor: Anchor, local: dict[Any, Any], name: str) -> Referent:
        return cls.create(anchor, name, lambda new: new.update(local), dict=pb.DictParameters())

    def _changing(self) -> _api.Dict:
        self._changes += 1
        return self.shared

    def _key(self, key: object) -> pb.Value:
        if type(key) is not str:
            dict.fromkeys([key])  # raises if it is not hashable
        return self.anchor.values.encode_key(key)

    def getvalue(self) -> dict[Any, Any]:
        return dict(self.items())

    def keys(self) -> list[Any]:
        return list(self.shared.keys())

    def values(self) -> list[Any]:
        return list(self.read_all(self.shared.values))

    def items(self) -> list[tuple[Any, Any]]:
        return list(self.read_all(self.shared.items))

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
        return self.shared.size()

    def contains(self, key: object, /) -> bool:
        return self.shared.contains(self._key(key))

    def get(self, key: object, default: object = None, /) -> Any:
        return _or_default(key, self.read(self.shared.get, self._key(key), ABSENT), default)

    def getitem(self, key: object, /) -> Any:
        return self.get(key, ABSENT)

    def setitem(self, key: object, item: object, /) -> None:
        self._changes += 1
        values = self.anchor.values
        if not self.anchor.place.pipeline:
            self.anchor.runner.write(writes.dict_put(self.id, values.serialize_key(key), values.serialize(item)))
            if not self.anchor.scalar_bytes:
                self.anchor.scalar_bytes = min(_SCALAR_BYTES, self.anchor.link.limits.max_value_bytes)
        elif not self.defers(entry := (self._key(key), values.encode(item))):
            self.shared.put(*entry)

    def delitem(self, key: object, /) -> None:
        if not self._changing().remove(self._key(key)):
            raise KeyError(key)

    def pop(self, key: object, default: object = ABSENT, /) -> Any:
        return _or_default(key, self.take(self._changing().pop, self._key(key), ABSENT), default)

    def popitem(self) -> Any:
        return self.take(self._changing().popitem)

    def setdefault(self, key: object, default: object = None, /) -> Any:
        value = self.anchor.values.encode(default)
        found = self.take(self._changing().setdefault, self._key(key), value)
        return _returned(default) if found is value else found

    def update(self, other: Any = (), /, **more: object) -> None:
        values, items = self.anchor.values, dict(copied(other), **more).items()
        in_batches([(values.encode_key(key), values.encode(item)) for key, item in items], self._changing().update)

    ior = update

    def clear(self) -> None:
        self._changing().clear()


def _operator(method: Callable[[Set, Any], None]) -> Callable[[Set, Any], None]:
    """Returns an in-place operator. Like the standard proxy, it ignores an operand that is not a set."""

    def run(self: Set, other: Any, /) -> None:
        if isinstance(other, (set, frozenset, SetProxy)):
            method(self, other)

    return run


class Set(Referent):
    kind, operations, typeid, base = pb.KIND_SET, _api.Set, "set", SetProxy
    shared: _api.Set
    same = "pop clear"
    bulk_operation = "update"
    pipelined = ("add",)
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
        return list(map(self.anchor.values.encode_key, set().union(*map(copied, groups))))

    def _sought(self, item: object) -> pb.Value:
        return self._keys([frozenset(item) if isinstance(item, set) else item])[0]

    def _replace(self, change: Callable[[set[Any]], set[Any]]) -> None:
        for _ in attempts():
            version = self.ask(page={"limit": 1}).version
            new = change(old := self.getvalue())
            remove, add = self._keys(old - new), self._keys(new - old)
            if not fits(remove + add):
                in_batches(remove, self.shared.difference_update)
                return in_batches(add, self.shared.update)
            if old == new or self.call(if_version=version, update=pb.SetUpdate(remove=remove, add=add)).done:
                return

    def getvalue(self) -> set[Any]:
        return set(iter(self.shared))

    def len(self) -> int:
        return self.shared.size()

    def contains(self, item: object, /) -> bool:
        return self.shared.contains(self._sought(item))

    def add(self, item: object, /) -> None:
        (key,) = self._keys([item])
        if not (self.anchor.place.pipeline and self.defers(key)):
            self.shared.add(key)

    def discard(self, item: object, /) -> None:
        self.shared.discard(self._sought(item))

    def remove(self, item: object, /) -> None:
        if not self.shared.discard(self._sought(item)):
            raise KeyError(item)

    def update(self, *others: Iterable[object]) -> None:
        in_batches(self._keys(*others), self.shared.update)

    def difference_update(self, *others: Iterable[object]) -> None:
        in_batches(self._keys(*others), self.shared.difference_update)

    def intersection_update(self, *others: Iterable[object]) -> None:
        sets = [set(copied(other)) for other in others]
        self._replace(lambda old: old.intersection(*sets))

    def symmetric_difference_update(self, other: Iterable[object], /) -> None:
        self._replace(set(copied(other)).symmetric_difference)

    ior = _operator(update)
    isub = _operator(difference_update)
    iand = _operator(intersection_update)
    ixor = _operator(symmetric_difference_update)
