# SPDX-License-Identifier: Apache-2.0
"""The referents of Value and Namespace."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from holdfast._core import pb
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Referent, standard
from holdfast.managers._values import ATTACHMENT_BYTES, PAGE_ROWS, Encoder, decode, decoded_pages, optional, read


class Value(Referent):
    """A cell for any value. CPython only prints the typecode, so it is an attachment."""

    kind, field, typeid, base = pb.KIND_VALUE, "value", "Value", standard.ValueProxy

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        with Encoder(anchor) as encode:
            cell = pb.ValueParameters(typecode="O", initial=encode(local.value))
            return cls.create(anchor, name, value=cell, attachment=encode(local._typecode, ATTACHMENT_BYTES))

    def getvalue(self) -> Any:
        typecodes = decode(self.anchor, optional(self.parameters, "attachment")) or [self.parameters.value.typecode]
        return standard.Value(typecodes[0], self.get())

    def get(self) -> Any:
        return read(self.anchor, self.query(get=pb.ValueGet()), lambda answer: [answer.value.value])[0]

    def set(self, value: object) -> None:
        with Encoder(self.anchor) as encode:
            self.call(set={"value": encode(value)})


def _escaped(name: str) -> str:
    return "." + name if name.startswith(("_", ".")) else name  # the cluster refuses a leading underscore


class Namespace(Referent):
    kind, field, typeid, base = pb.KIND_NAMESPACE, "namespace", "Namespace", standard.NamespaceProxy

    @classmethod
    def publish(cls, anchor: Anchor, local: object, name: str) -> Referent:
        def fill(new: Namespace) -> None:
            for attribute in vars(local).items():
                new.setattr(*attribute)

        return cls.create(anchor, name, fill, namespace=pb.NamespaceParameters())

    def getvalue(self) -> Any:
        def page(ask: Callable[[pb.Query], pb.Answer], after: str | None) -> tuple[Any, str]:
            found = ask(self.query(page=pb.NamespacePage(after=after, limit=PAGE_ROWS))).namespace.attributes
            return found.attributes, found.next

        rows, items = decoded_pages(self.anchor, page, lambda row: row.value)
        return standard.Namespace(**{row.name.removeprefix("."): item for row, item in zip(rows, items, strict=True)})

    def getattribute(self, name: str, /) -> Any:
        query = self.query(get={"name": _escaped(name)})
        found = read(self.anchor, query, lambda answer: optional(answer.namespace.found, "value"))
        return found[0] if found else getattr(standard.Namespace(), name)

    def setattr(self, name: str, item: object, /) -> None:
        with Encoder(self.anchor) as encode:
            self.call(set={"name": _escaped(name), "value": encode(item)})

    def delattr(self, name: str, /) -> None:
        if not self.call(delete={"name": _escaped(name)}).decided:
            delattr(standard.Namespace(), name)  # raises
