# SPDX-License-Identifier: Apache-2.0
"""The base of all shared objects, and guards."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, ClassVar, Protocol

from holdfast._api.context import Context
from holdfast._api.plans import Bound, M, Plan, Request, operation, read_pages
from holdfast._api.positions import After
from holdfast._api.watches import Watch, start_watch, subscribe
from holdfast._codec import Opaque
from holdfast._core import pb
from holdfast.errors import DecodingError, ForeignGuardError

if TYPE_CHECKING:
    from typing_extensions import Self

MISSING: Any = object()


@dataclass(frozen=True)
class Guard:
    """A fencing token with the id of its lock. It can be pickled, and works in any client of the cluster."""

    lock: int
    token: int
    cluster: str = dataclasses.field(default="", compare=False, repr=False)
    """Id of the cluster that has granted the token. If it is empty, the client does not check it."""


class Grant(Protocol):
    @property
    def guard(self) -> Guard: ...


Fence = Guard | Grant


def guard_of(context: Context, fence: Fence) -> pb.Guard:
    guard = getattr(fence, "guard", fence)
    if not isinstance(guard, Guard):
        raise TypeError(f"{fence!r} has no fencing token. Pass a Hold, a Leadership or a Guard.")
    if guard.cluster not in ("", context.link.cluster):
        raise ForeignGuardError(
            f"{fence!r} belongs to the cluster {guard.cluster}, and this client to {context.link.cluster}. Guard the "
            "call with a lock of the same cluster."
        )
    return pb.Guard(lock=guard.lock, token=guard.token)


class SharedObject(Bound[M]):
    """Object in the cluster, with an `id` and a `name` or None. Instances are equal if they are the same object."""

    _field: ClassVar[str]
    """Field of this kind in commands and queries."""
    _fences: tuple[Fence, ...] = ()

    def __init__(self, context: Context, object_id: int, name: str | None, parameters: pb.Parameters) -> None:
        self._context, self._parameters = context, parameters
        self.id, self.name = object_id, name

    def guarded_by(self, *fences: Fence) -> Self:
        """Returns a view whose commands raise StaleTokenError, and change nothing, after one of the grants ends."""
        for fence in fences:
            guard_of(self._context, fence)
        return self._view(type(self), _fences=self._fences + fences)  # type: ignore[no-any-return]

    @operation
    def inspect(self) -> Plan[dict[str, Any]]:
        """Returns the parameters, holders and waiters, with the fields of `Inspection` in inspect.proto."""
        return dict(as_plain(self._context, (yield from self._inspect())))

    @operation
    def watch(self, *, after: After = None, key_prefix: str = "") -> Plan[Watch[M]]:
        """Starts a watch, as `Client.watch` does. It ends when this object is deleted. The object needs a name."""
        return start_watch(self._context, self._feed(), after, key_prefix, self.id)

    def _feed(self) -> pb.Feed:
        if self.name is None:
            raise ValueError(f"{self!r} has no name, so the cluster keeps no changes of it.")
        return pb.Feed(name=self.name)

    def _subscribe(self) -> Request:
        return subscribe(self._feed())

    def _inspect(self) -> Plan[pb.Inspection]:
        return (yield Request(pb.Query(inspect={"object": self.id}))).inspection

    def _view(self, kind: type[Any], **attributes: Any) -> Any:
        view = object.__new__(kind)
        vars(view).update(vars(self), **attributes)
        return view

    def _command(self, **fields: Any) -> pb.Command:
        command = pb.Command(**{self._field: {"object": self.id, **fields}})
        for fence in self._fences:
            command.guards.append(guard_of(self._context, fence))
        return command

    def _send(self, **fields: Any) -> Request:
        return Request(self._command(**fields))

    def _take(self, **fields: Any) -> Request:
        """Returns a request whose result may have the last reference to an object."""
        request = self._send(**fields)
        request.message.retain_results = True
        return request

    def _discard(self, **fields: Any) -> Request:
        """Returns a request whose reply has a stored value that the caller ignores."""
        request = self._send(**fields)
        request.discards = True
        return request

    def _ask(self, **fields: Any) -> Request:
        return Request(pb.Query(**{self._field: {"object": self.id, **fields}}))

    def _pages(self, advance: Callable[[Any, Any], object], **fields: Any) -> Plan[list[pb.Answer]]:
        return read_pages(self._context.link, self._ask(**fields).message, advance)

    def _encode(self, value: Any) -> pb.Value:
        return self._context.codec.encode(value)

    def _optional(self, message: Any, field: str, default: Any) -> Plan[Any]:
        return (yield from self._context.decode(getattr(message, field))) if message.HasField(field) else default

    def _identity(self) -> object:
        return self._context.link.cluster, self.id

    def __eq__(self, other: object) -> bool:
        return isinstance(other, type(self)) and self._identity() == other._identity()

    def __hash__(self) -> int:
        return hash(self._identity())

    def __repr__(self) -> str:
        return f"<holdfast.{type(self).__name__} id={self.id} name={self.name!r}>"


def as_plain(context: Context, part: Any) -> Any:
    """Converts a message to dicts and lists. Unset optional fields are absent, and enums are their names."""
    if isinstance(part, int | float | str | bytes):
        return part
    if isinstance(part, pb.Value):
        try:
            return context.codec.decode(part)
        except DecodingError:
            return Opaque.of(part)
    if not hasattr(part, "DESCRIPTOR"):
        return [as_plain(context, each) for each in part]
    fields = {}
    for field in part.DESCRIPTOR.fields:
        value = getattr(part, field.name)
        if not (field.containing_oneof or hasattr(value, "DESCRIPTOR")) or part.HasField(field.name):
            known = field.enum_type and field.enum_type.values_by_number.get(value)
            fields[field.name] = known.name if known else as_plain(context, value)
    return fields
