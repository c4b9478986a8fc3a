# SPDX-License-Identifier: Apache-2.0
"""Chooses between the shared model and a pickle."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from holdfast._codec import keys, model, pickles
from holdfast._codec.writer import BINARY, TEXT, Writer
from holdfast._core import pb
from holdfast._core.fields import nest
from holdfast.errors import DecodingError

_COLLECTIONS = frozenset([dict, *model.FLAVORS])
_ORIGINAL = b"py"  # other languages may use Value.original too


def _no_object(reference: pb.Reference) -> Any:
    raise ValueError(f"only a client can resolve its reference to the object {reference.object}")


@dataclass(frozen=True)
class Codec:
    """Converter between objects and values. It checks no sizes, and is safe for use by multiple threads.

    With `pickles`, an object with any part outside the shared model becomes one pickle. A `faithful` codec behaves
    like the standard manager: it keeps the identity of shared parts, and raises the errors of unpickling unchanged.
    `to_reference` returns None unless its argument is a shared object, and may be called twice for it.
    `from_reference` is called once for each reference of a value. `prefers_pickles` also pickles each collection that
    is not a key, which is much faster for a large one.
    """

    pickles: bool = False
    faithful: bool = False
    to_reference: model.ToReference | None = None
    from_reference: model.FromReference = _no_object
    prefers_pickles: bool = False

    def encode(self, obj: Any) -> pb.Value:
        """Returns the value for an object. Raises TypeError if it needs a pickle that is not allowed."""
        if self.prefers_pickles and type(obj) in _COLLECTIONS:
            return pickles.write(obj, self.to_reference)
        return self.encode_exact_key(obj)

    def encode_exact_key(self, obj: Any) -> pb.Value:
        """Returns the value for an object, and ignores `prefers_pickles`."""
        if type(obj) is bytes:
            return pb.Value(binary=obj)
        if type(obj) is str and obj.isascii():
            return pb.Value(text=obj)
        return (
            pb.Value.FromString(plain)
            if (plain := self._plain(obj)) is not None
            else pickles.write(obj, self.to_reference)
        )

    def serialize(self, obj: Any) -> bytes:
        """Returns the bytes of `encode`."""
        if type(obj) is bytes:
            return nest(BINARY, obj)
        if type(obj) is str and obj.isascii():
            return nest(TEXT, obj.encode())
        plain = None if self.prefers_pickles and type(obj) in _COLLECTIONS else self._plain(obj)
        return bytes(pickles.write(obj, self.to_reference).SerializeToString()) if plain is None else plain

    def _plain(self, obj: Any) -> bytes | None:
        try:
            return Writer(self.to_reference, self.faithful).write(obj)
        except model.NotPlainError as part:
            if not self.pickles:
                raise TypeError(
                    f"The value has {part}, which only a pickle can store. Convert it to plain values, or create the "
                    "client with pickle=True."
                ) from None
        return None

    def encode_all(self, objects: Iterable[Any], values: Any) -> None:
        """Appends to a repeated field. It writes strings in place, which saves most of the time of a large batch."""
        for obj in objects:
            if type(obj) is bytes:
                values.add().binary = obj
            elif type(obj) is str and obj.isascii():
                values.add().text = obj
            else:
                values.append(self.encode(obj))

    def encode_key(self, obj: Any) -> pb.Value:
        """Returns a key with Python's equality. Raises TypeError if it is unhashable or contains a shared object."""
        original = self.encode_exact_key(obj)
        if type(obj) in (str, int, bytes) and not original.HasField("opaque"):
            return original
        hash(obj)
        if next(model.references(original), None) is not None:
            raise TypeError("A key cannot be or contain a shared object. Store the object as the value of a key.")
        key = keys.canonical(obj, self.faithful)
        if key.SerializeToString() != (serialized := original.SerializeToString()):
            key.original = _ORIGINAL + serialized
        return key

    def decode(self, value: pb.Value) -> Any:
        """Returns the object for a value. Raises DecodingError."""
        return self._decode(value, False)

    def decode_key(self, value: pb.Value) -> Any:
        """Returns the hashable object for a key. Raises DecodingError."""
        return self._decode(value, True)

    def _decode(self, value: pb.Value, hashable: bool) -> Any:
        try:
            if value.original.startswith(_ORIGINAL):
                return model.read(pb.Value.FromString(value.original[len(_ORIGINAL) :]), self._other, True)
            return model.read(value, self._other, hashable)
        except Exception as cause:  # unpickling can raise anything
            if self.faithful:
                raise
            error = DecodingError(f"The value cannot be decoded: {cause}.")
            error.raw = model.Opaque.of(value)
            raise error from cause

    def _other(self, value: pb.Value) -> Any:
        if value.HasField("reference"):
            return self.from_reference(value.reference)
        if value.opaque.codec != pickles.CODEC:
            return model.read_opaque(value.opaque)
        if not self.pickles:
            raise ValueError("it is a pickle. If you trust all writers, create the client with pickle=True")
        return pickles.read(value.opaque, self.from_reference)
