# SPDX-License-Identifier: Apache-2.0
"""The referents of Value and Namespace."""

from __future__ import annotations

from typing import Any

from holdfast import _api
from holdfast._core import pb
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import ABSENT, Referent, standard
from holdfast.managers._values import ATTACHMENT_BYTES


class Value(Referent):
    """A cell for any value. CPython only prints the typecode, so it is an attachment."""

    kind, operations, typeid, base = pb.KIND_VALUE, _api.Value, "Value", standard.ValueProxy
    shared: _api.Value
    same = "set"

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        cell = pb.ValueParameters(typecode="O", initial=anchor.values.encode(local.value))
        return cls.create(anchor, name, value=cell, attachment=anchor.values.encode(local._typecode, ATTACHMENT_BYTES))

    def getvalue(self) -> Any:
        found = self.parameters
        typecode = self.anchor.values.decode(found.attachment) if found.HasField("attachment") else found.value.typecode
        return standard.Value(typecode, self.get())

    def get(self) -> Any:
        return self.read(self.shared.get)


def _escaped(name: str) -> str:
    return "." + name if name.startswith(("_", ".")) else name  # the cluster refuses a leading underscore


class Namespace(Referent):
    kind, operations, typeid, base = pb.KIND_NAMESPACE, _api.Namespace, "Namespace", standard.NamespaceProxy
    shared: _api.Namespace

    @classmethod
    def publish(cls, anchor: Anchor, local: object, name: str) -> Referent:
        def fill(new: Namespace) -> None:
            for attribute in vars(local).items():
                new.setattr(*attribute)

        return cls.create(anchor, name, fill, namespace=pb.NamespaceParameters())

    def getvalue(self) -> Any:
        attributes = self.read_all(self.shared.copy)
        return standard.Namespace(**{name.removeprefix("."): item for name, item in attributes.items()})

    def getattribute(self, name: str, /) -> Any:
        found = self.read(self.shared.get, _escaped(name), ABSENT)
        return getattr(standard.Namespace(), name) if found is ABSENT else found

    def setattr(self, name: str, item: object, /) -> None:
        self.shared.set(_escaped(name), item)

    def delattr(self, name: str, /) -> None:
        if not self.shared.delete(_escaped(name)):
            delattr(standard.Namespace(), name)  # raises
