# SPDX-License-Identifier: Apache-2.0
"""Serializes objects of the shared model. It joins bytes, which is several times as fast as filling messages."""

from __future__ import annotations

import math
import struct
from typing import Any

from holdfast._codec import texts
from holdfast._codec.model import FLAVORS, MAX_BYTES, MAX_DEPTH, MAX_PARTS, NotPlainError, Opaque, ToReference
from holdfast._core import pb
from holdfast._core.fields import nest, varint

_BIG_INTEGER, TEXT, BINARY, _LIST, _MAP = range(5, 10)  # fields of Value
_NULL: bytes = pb.Value(null=pb.NULL_VALUE).SerializeToString()
_BOOLEANS: list[bytes] = [pb.Value(boolean=each).SerializeToString() for each in (False, True)]
_ENDS = {kind: pb.ListValue(flavor=flavor).SerializeToString() for kind, flavor in FLAVORS.items()}
_real = struct.Struct("<cd").pack
_FIELD_BYTES = 11  # a tag and the longest varint
_SHORT = 128  # a smaller length has one byte
_FIRST, _SECOND, _TEXTS = ([bytes([field << 3 | 2, size]) for size in range(_SHORT)] for field in (1, 2, TEXT))
_SMALL = [b"\x18" + varint(number << 1) for number in range(1024)]


def scalar(obj: object, limit: int) -> bytes | None:
    """Returns the Value of bytes, ASCII text or a natural number of 63 bits, if `limit` bytes certainly hold it.

    Keys of these types have the same form as values.
    """
    if type(obj) is bytes:
        return nest(BINARY, obj) if len(obj) + _FIELD_BYTES <= limit else None
    if type(obj) is str:
        return nest(TEXT, obj.encode()) if len(obj) + _FIELD_BYTES <= limit and obj.isascii() else None
    return b"\x18" + varint(obj << 1) if type(obj) is int and 0 <= obj < 1 << 63 and _FIELD_BYTES <= limit else None


class Writer:
    """Writes one object. A faithful writer also refuses an object whose shared parts the model would copy."""

    __slots__ = ("_bytes", "_faithful", "_names", "_parts", "_seen", "_to_reference")

    def __init__(self, to_reference: ToReference | None = None, faithful: bool = False) -> None:
        self._to_reference = to_reference
        self._faithful = faithful
        self._seen: set[int] = set()
        self._names: dict[str, bytes] = {}  # records repeat their keys
        self._parts = self._bytes = 0

    def write(self, obj: Any, depth: int = 1, in_key: bool = False) -> bytes:
        """Returns a serialized Value. Raises NotPlainError."""
        kind = type(obj)
        if kind is str or kind is bytes:
            self._bytes += len(obj)
            if self._bytes > MAX_BYTES and depth > 1:
                self._too_large()
            if kind is bytes:
                return nest(BINARY, obj)
            try:
                data: bytes = obj.encode()
            except UnicodeEncodeError:
                raise NotPlainError("text with a lone surrogate") from None
            return _TEXTS[size] + data if (size := len(data)) < _SHORT else nest(TEXT, data)
        if kind is int:
            number: int = obj
            if 0 <= number < len(_SMALL):
                return _SMALL[number]
            if (bits := (~number if number < 0 else number).bit_length()) < 64:
                return b"\x18" + varint(number << 1 ^ number >> 63)
            return nest(_BIG_INTEGER, number.to_bytes(bits // 8 + 1, "big", signed=True))
        if kind is float:
            if in_key and math.isnan(obj):
                raise NotPlainError("NaN in a key")
            return _real(b"\x21", obj)
        if kind is bool:
            return _BOOLEANS[1 if obj else 0]
        if obj is None:
            return _NULL
        if kind is not dict and kind not in _ENDS:
            return bytes(self._other(obj, in_key).SerializeToString())
        if depth == MAX_DEPTH and obj:
            raise NotPlainError(f"a cycle, or more than {MAX_DEPTH} levels")
        self._parts += 2 * len(obj) if kind is dict else len(obj)
        if self._parts > MAX_PARTS:
            raise NotPlainError(f"more than {MAX_PARTS} parts")
        if self._faithful and kind is not tuple and kind is not frozenset:
            if (place := id(obj)) in self._seen:
                raise NotPlainError("a mutable part that occurs twice")
            self._seen.add(place)
        return self._map(obj, depth + 1, in_key) if kind is dict else self._list(obj, depth + 1, in_key)

    def _too_large(self) -> None:
        if self._faithful:  # a pickle has a repeated string only once
            raise NotPlainError(f"more than {MAX_BYTES} bytes")

    def _map(self, obj: dict[Any, Any], depth: int, in_key: bool) -> bytes:
        parts: list[bytes] = []
        names = self._names
        for key, each in obj.items():
            if type(key) is not str:
                head = nest(1, self.write(key, depth, True))
            elif key in names:
                head = names[key]
                self._bytes += len(key)
            else:
                head = names[key] = nest(1, self.write(key, depth))
            value = self.write(each, depth, in_key)
            if (total := (size := len(value)) + len(head) + 2) < _SHORT:
                parts += _FIRST[total], head, _SECOND[size], value
            else:
                parts.append(nest(1, head + nest(2, value)))
        if self._bytes > MAX_BYTES:
            self._too_large()
        return nest(_MAP, b"".join(parts))

    def _list(self, obj: Any, depth: int, in_key: bool) -> bytes:
        values = [self.write(each, depth, in_key) for each in obj]
        if (kind := type(obj)) is set or kind is frozenset:
            values.sort()
        parts = [_FIRST[size] + each if (size := len(each)) < _SHORT else nest(1, each) for each in values]
        parts.append(_ENDS[kind])
        return nest(_LIST, b"".join(parts))

    def _other(self, obj: Any, in_key: bool) -> pb.Value:
        if type(obj) is Opaque and not obj.codec:
            return pb.Value.FromString(obj.payload)
        if type(obj) is Opaque:
            ids = [pb.Reference(object=each) for each in obj.references]
            opaque = pb.Opaque(codec=obj.codec, payload=obj.payload, references=ids, canonical=obj.canonical)
            return pb.Value(opaque=opaque)
        if text := texts.write(obj):
            return pb.Value(opaque=pb.Opaque(codec=text[0], payload=nest(TEXT, text[1].encode()), canonical=in_key))
        if not in_key and self._to_reference and (found := self._to_reference(obj)) is not None:
            return pb.Value(reference=found)
        raise NotPlainError(f"an object of the type {type(obj).__qualname__}")
