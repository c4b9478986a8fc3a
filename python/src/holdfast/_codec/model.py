# SPDX-License-Identifier: Apache-2.0
"""The value model that all languages share, as values.proto defines it."""

from __future__ import annotations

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

FLAVORS: dict[type, int] = {
    list: pb.ListValue.LIST,
    tuple: pb.ListValue.TUPLE,
    set: pb.ListValue.SET,
    frozenset: pb.ListValue.FROZEN_SET,
}
_COLLECTIONS = {flavor: kind for kind, flavor in FLAVORS.items()}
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
    if kind == "map":  # Python has no hashable dict
        return Opaque.of(value) if hashable else _read_map(value.map.entries[:], other)
    if kind == "list":
        listed = value.list
        collection = _COLLECTIONS.get(listed.flavor, list)
        is_set = collection is set or collection is frozenset
        if hashable:
            collection = frozenset if is_set else tuple
        elements = [
            getattr(each, kind)
            if (kind := each.WhichOneof("kind")) in _SCALARS
            else read(each, other, hashable or is_set)
            for each in listed.elements[:]  # an iterator of protobuf ends with a costly exception
        ]
        return elements if collection is list else complete(collection(elements), len(elements))
    if kind == "null":
        return None
    if kind == "big_integer":
        return int.from_bytes(value.big_integer, "big", signed=True)
    if kind is None:
        raise ValueError("it has a type that this client does not support. Upgrade the client")
    return other(value)


def _read_map(entries: list[pb.MapEntry], other: Callable[[pb.Value], Any]) -> Any:
    found = {}
    for entry in entries:
        key, value = entry.key.text or read(entry.key, other, True), entry.value
        found[key] = value.text or value.integer or value.real or value.boolean or read(value, other)
    return complete(found, len(entries))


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
