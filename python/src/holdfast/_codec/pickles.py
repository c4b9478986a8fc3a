# SPDX-License-Identifier: Apache-2.0
"""Pickles whose shared objects the cluster can count."""

from __future__ import annotations

import io
import pickle
from multiprocessing.reduction import ForkingPickler
from typing import Any

from holdfast._codec import tickets
from holdfast._codec.model import FromReference, ToReference
from holdfast._core import pb

CODEC = "python-pickle"
PROTOCOL = 4


def shared_object(index: int) -> Any:
    """Stands for a reference in a pickle. Stored pickles contain its module and name, so both must stay."""
    raise pickle.UnpicklingError(f"Only a client of Holdfast can resolve the reference {index} of this pickle.")


class _Pickler(ForkingPickler):
    def __init__(self, file: io.BytesIO, to_reference: ToReference | None) -> None:
        super().__init__(file, PROTOCOL)
        self.references: list[pb.Reference] = []
        self._to_reference = to_reference

    def reducer_override(self, obj: Any) -> Any:  # unlike persistent_id, it is not called for each number and string
        found = self._to_reference(obj) if self._to_reference else None
        if found is None:
            return tickets.reduce(obj) if type(obj) in tickets.TYPES else NotImplemented
        self.references.append(found)
        return shared_object, (len(self.references) - 1,)


class _Unpickler(pickle.Unpickler):
    objects: list[Any]

    def find_class(self, module: str, name: str) -> Any:
        found = super().find_class(module, name)
        return self.objects.__getitem__ if found is shared_object else found


def write(obj: Any, to_reference: ToReference | None) -> pb.Value:
    """Returns the pickle of an object."""
    file = io.BytesIO()
    pickler = _Pickler(file, to_reference)
    pickler.dump(obj)
    return pb.Value(opaque=pb.Opaque(codec=CODEC, payload=file.getvalue(), references=pickler.references))


def read(opaque: pb.Opaque, from_reference: FromReference) -> Any:
    """Unpickles an object. It first resolves each reference once."""
    if not opaque.references:
        return pickle.loads(opaque.payload)
    unpickler = _Unpickler(io.BytesIO(opaque.payload))
    unpickler.objects = [from_reference(each) for each in opaque.references]
    return unpickler.load()
