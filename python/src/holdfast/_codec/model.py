# SPDX-License-Identifier: Apache-2.0
"""The value model that all languages share, as values.proto defines it."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from holdfast._codec import texts
from holdfast._core import pb

MAX_DEPTH = 30
MAX_PARTS = 131_072
MAX_BYTES = 1 << 20

ToReference = Callable[[Any], "pb.Reference | None"]
FromReference = Callable[["pb.Reference"], Any]

_FLAVORS: dict[type, int] = {
    list: pb.ListValue.LIST,
    tuple: pb.ListValue.TUPLE,
    set: pb.ListValue.SET,
    frozenset: pb.ListValue.FROZEN_SET,
}
_COLLECTIONS = {flavor: kind for kind, flavor in _FLAVORS.items()}
_SCALARS = frozenset(["boolean", "integer", "real", "text", "binary"])


@dataclass(frozen=True)
class Opaque:
    """Value without a Python type, such as a record of Java. A program can store it again unchanged.

    `references` has the ids of the objects that the payload refers to. If `codec` is empty, the payload is a whole
    serialized value.
    """

    codec: str
    payload: bytes
    references: tuple[int, ...] = ()
    canonical: bool = False

    def content(self) -> Any:
        """Returns a record of Java as a dict, an enum as its name, an array as a list, and a JDK type as text.

        Raises ValueError if Java's standard codec has not written the value.
        """
        if not self.codec.startswith(("record:", "enum:", "jdk:", "jdk-array:", "instant")):
            raise ValueError(f"The format of the codec {self.codec!r} is unknown. Decode the payload yourself.")
        return read(pb.Value.FromString(self.payload), lambda part: read_opaque(part.opaque))

    @staticmethod
    def of(value: pb.Value) -> Opaque:
        """Returns a message of the protocol without decoding it."""
        return _unread(value.opaque) if value.HasField("opaque") else Opaque("", value.SerializeToString())


class NotPlainError(Exception):
    """The model cannot represent an object. The message names the part."""


def reference(object_id: int, kind: int) -> pb.Reference:
    """Returns a reference to a shared object."""
    return pb.Reference(object=object_id, kind=kind)


def references(value: pb.Value) -> Iterator[pb.Reference]:
    """Yields the references of a value, as often as the cluster counts them."""
    kind = value.WhichOneof("kind")
    if kind == "reference":
        yield value.reference
    elif kind == "opaque":
        yield from value.opaque.references
    elif kind == "list":
        for element in value.list.elements:
            yield from references(element)
    elif kind == "map":
        for entry in value.map.entries:
            yield from references(entry.value)


def in_order(values: Iterable[pb.Value]) -> list[pb.Value]:
    """Sorts the elements of a set, so that equal sets have equal bytes."""
    return sorted(values, key=lambda value: value.SerializeToString())


class Writer:
    """Writes one object. A faithful writer also refuses an object whose shared parts the model would copy."""

    __slots__ = ("_bytes", "_faithful", "_parts", "_seen", "_to_reference")

    def __init__(self, to_reference: ToReference | None = None, faithful: bool = False) -> None:
        self._to_reference = to_reference
        self._faithful = faithful
        self._seen: set[int] = set()
        self._parts = self._bytes = 0

    def write(self, obj: Any, out: pb.Value, depth: int = 1, in_key: bool = False) -> pb.Value:
        """Fills the empty message `out`, and returns it. Raises NotPlainError."""
        kind = type(obj)
        if kind is str or kind is bytes:
            self._string(obj, out, depth)
        elif kind is int:
            bits = (~obj if obj < 0 else obj).bit_length()
            if bits < 64:
                out.integer = obj
            else:
                out.big_integer = obj.to_bytes(bits // 8 + 1, "big", signed=True)
        elif kind is float:
            if in_key and math.isnan(obj):
                raise NotPlainError("NaN in a key")
            out.real = obj
        elif kind is bool:
            out.boolean = obj
        elif obj is None:
            out.null = pb.NULL_VALUE
        elif kind is dict or kind in _FLAVORS:
            self._admit(obj, depth)
            self._collection(obj, out, depth + 1, in_key)
        else:
            self._other(obj, out, in_key)
        return out

    def _string(self, obj: str | bytes, out: pb.Value, depth: int) -> None:
        self._bytes += len(obj)
        if self._faithful and depth > 1 and self._bytes > MAX_BYTES:  # a pickle has a repeated string only once
            raise NotPlainError(f"more than {MAX_BYTES} bytes")
        if isinstance(obj, bytes):
            out.binary = obj
        elif is_unicode(obj):
            out.text = obj
        else:
            raise NotPlainError("text with a lone surrogate")

    def _admit(self, obj: Any, depth: int) -> None:
        if obj and depth == MAX_DEPTH:
            raise NotPlainError(f"a cycle, or more than {MAX_DEPTH} levels")
        self._parts += len(obj) * (2 if type(obj) is dict else 1)
        if self._parts > MAX_PARTS:
            raise NotPlainError(f"more than {MAX_PARTS} parts")
        if self._faithful and type(obj) in (list, dict, set):
            if id(obj) in self._seen:
                raise NotPlainError("a mutable part that occurs twice")
            self._seen.add(id(obj))

    def _collection(self, obj: Any, out: pb.Value, depth: int, in_key: bool) -> None:
        if type(obj) is dict:
            out.map.SetInParent()
            for key, value in obj.items():
                entry = out.map.entries.add()
                self.write(key, entry.key, depth, True)
                self.write(value, entry.value, depth, in_key)
            return
        out.list.SetInParent()
        out.list.flavor = _FLAVORS[type(obj)]
        elements = out.list.elements
        if isinstance(obj, set | frozenset):
            elements.extend(in_order(self.write(each, pb.Value(), depth, in_key) for each in obj))
        else:
            for each in obj:
                self.write(each, elements.add(), depth, in_key)

    def _other(self, obj: Any, out: pb.Value, in_key: bool) -> None:
        if type(obj) is Opaque and not obj.codec:
            out.ParseFromString(obj.payload)
        elif type(obj) is Opaque:
            ids = [pb.Reference(object=each) for each in obj.references]
            out.opaque.CopyFrom(
                pb.Opaque(codec=obj.codec, payload=obj.payload, references=ids, canonical=obj.canonical)
            )
        elif text := texts.write(obj):
            payload = pb.Value(text=text[1]).SerializeToString()
            out.opaque.CopyFrom(pb.Opaque(codec=text[0], payload=payload, canonical=in_key))
        elif not in_key and self._to_reference and (found := self._to_reference(obj)) is not None:
            out.reference.CopyFrom(found)
        else:
            raise NotPlainError(f"an object of the type {type(obj).__qualname__}")


def is_unicode(text: str) -> bool:
    """Returns whether UTF-8 can represent the text."""
    try:
        return text.isascii() or bool(text.encode())
    except UnicodeEncodeError:
        return False


def read(value: pb.Value, other: Callable[[pb.Value], Any], hashable: bool = False) -> Any:
    """Returns the object for a value. `other` reads references and opaque values."""
    kind = value.WhichOneof("kind")
    if kind in _SCALARS:
        return getattr(value, kind)
    if kind == "null":
        return None
    if kind == "big_integer":
        return int.from_bytes(value.big_integer, "big", signed=True)
    if kind == "list":
        collection = _COLLECTIONS.get(value.list.flavor, list)
        is_set = collection in (set, frozenset)
        if hashable:
            collection = frozenset if is_set else tuple
        elements = [read(each, other, hashable or is_set) for each in value.list.elements]
        return complete(collection(elements), len(elements))
    if kind == "map":
        if hashable:  # Python has no hashable dict
            return Opaque.of(value)
        entries = value.map.entries
        return complete({read(each.key, other, True): read(each.value, other) for each in entries}, len(entries))
    if kind is None:
        raise ValueError("it has a type that this client does not support. Upgrade the client")
    return other(value)


def complete(collection: Any, size: int) -> Any:
    """Returns a dict or set. Raises ValueError if Python has merged some of its `size` keys."""
    if len(collection) != size:
        raise ValueError("it has keys that differ in the cluster and are equal in Python, such as 1 and 1.0")
    return collection


def read_opaque(opaque: pb.Opaque) -> Any:
    """Returns the object for an opaque value that is no pickle."""
    if opaque.codec in texts.READERS:
        try:
            return texts.READERS[opaque.codec](pb.Value.FromString(opaque.payload).text)
        except (ValueError, ArithmeticError):
            pass  # Java's range is larger, for example beyond the year 9999
    return _unread(opaque)


def _unread(opaque: pb.Opaque) -> Opaque:
    return Opaque(opaque.codec, opaque.payload, tuple(each.object for each in opaque.references), opaque.canonical)
