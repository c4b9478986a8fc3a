# SPDX-License-Identifier: Apache-2.0
"""Proxies, and the referents that run their calls.

The standard proxies pass each call to `_callmethod`. Here it goes to a `Referent`, which takes the place of the object
in the standard manager's process. A referent often gets CPython's exception from the same call on a local object.
"""

from __future__ import annotations

import functools
import multiprocessing.managers
import types
from collections.abc import Callable, Mapping, Sequence
from typing import Any, ClassVar, TypeVar

from holdfast._core import pb
from holdfast.errors import ClientClosedError, DecodingError, ObjectDeletedError, OtherClusterError
from holdfast.managers._anchor import Anchor

standard: Any = multiprocessing.managers  # the stubs lack most of its proxies
R = TypeVar("R", bound="Referent")
_kinds: dict[int, type[Referent]] = {}


class Referent:
    """One object of the cluster. Its methods have the names of the calls, without the outer underscores."""

    kind: ClassVar[int]
    field: ClassVar[str]
    """Name of the kind's field in commands, queries and their results."""
    typeid: ClassVar[str]
    base: ClassVar[Any]
    """The standard proxy."""
    added: ClassVar[str] = ""
    """Methods that the standard proxy lacks in some version of Python."""

    def __init_subclass__(cls) -> None:
        if "kind" in vars(cls):
            _kinds[cls.kind] = cls

    def __init__(self, anchor: Anchor, id: int) -> None:
        self.anchor, self.id = anchor, id
        self._parameters: pb.Parameters = None

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        """Creates a copy of a local object. If `name` is not empty and exists, returns that object unchanged."""
        raise NotImplementedError

    @classmethod
    def create(
        cls: type[R], anchor: Anchor, name: str, fill: Callable[[R], object] | None = None, **parameters: Any
    ) -> R:
        wanted = pb.Parameters(**parameters)
        operation = {"open": {"name": name, "parameters": wanted}} if name else {"create": {"parameters": wanted}}
        reply, session = anchor.send(pb.Command(**operation), repeats=not name)
        id = reply.opened.object
        try:
            self: R = anchor.referents.setdefault(id, cls(anchor, id))
            anchor.pin([id])
        finally:
            session.submit(pb.Command(drop={"object": id}))
        if fill and reply.opened.created:
            fill(self)
        return self

    @property
    def parameters(self) -> pb.Parameters:
        if self._parameters is None:
            self._parameters = self.inspect().parameters
        return self._parameters

    def inspect(self) -> pb.Inspection:
        return self.anchor.query(pb.Query(inspect={"object": self.id})).inspection

    def command(self, **operation: Any) -> pb.Command:
        return pb.Command(**{self.field: {"object": self.id, **operation}})

    def query(self, **question: Any) -> pb.Query:
        return pb.Query(**{self.field: {"object": self.id, **question}})

    def call(self, **operation: Any) -> pb.Reply:
        """Runs a command that does not wait."""
        return self.anchor.call(self.command(**operation))

    def ask(self, **question: Any) -> Any:
        return getattr(self.anchor.query(self.query(**question)), self.field)

    def getvalue(self) -> Any:
        """Returns a local copy. Calls without a method of their own only read, and run on this copy."""
        raise standard.RemoteError(f"Unserializable message: a {self.typeid} cannot be copied\n")

    def repr(self) -> str:
        return repr(self.getvalue())

    def default_typeid(self) -> str:
        return self.typeid


class Proxy(multiprocessing.managers.BaseProxy):
    """Base of all proxies. It replaces everything with which the standard ones reach their server."""

    _methods: ClassVar[dict[str, str]]

    def __init__(self, referent: Referent, typeid: str, manager: object) -> None:
        self._referent = referent
        self._manager = manager  # a manager shuts down when it is collected
        self._id = f"{referent.id:x}"
        self._token = standard.Token(typeid, referent.anchor.place.name, self._id)

    def _callmethod(self, methodname: str, args: Sequence[Any] = (), kwds: Mapping[str, Any] | None = None) -> Any:
        referent = self._referent
        if methodname not in self._methods:
            raise standard.RemoteError(f"AttributeError: method {methodname!r} of {referent.typeid} is not exposed\n")
        referent.anchor.tend()
        try:
            method = getattr(referent, self._methods[methodname], None) or getattr(referent.getvalue(), methodname)
            return method(*args, **kwds or {})
        except (ObjectDeletedError, ClientClosedError, OtherClusterError) as error:
            raise referent.anchor.gone() from error

    def __reduce__(self) -> Any:
        referent = self._referent
        is_auto = type(self).__name__.startswith("AutoProxy")
        return _rebuild, (referent.anchor, referent.id, referent.kind, self._token.typeid, is_auto)


def _forwarder(name: str) -> Callable[..., Any]:
    in_place = name in ("__ior__", "__iand__", "__ixor__", "__isub__")

    def method(self: Proxy, /, *args: Any, **kwds: Any) -> Any:
        result = self._callmethod(name, args, kwds)
        return self if in_place else result

    method.__name__ = name  # pickle finds a bound method by its name
    return method


@functools.cache
def _proxy_type(kind: int, name: str) -> Any:
    referent = _kinds[kind]
    added = referent.added.split()
    exposed = (*getattr(referent.base, "_exposed_", ()), *added)
    methods = {each: each.strip("_") for each in exposed}
    members = {
        **{each: _forwarder(each) for each in added},
        "__module__": "holdfast.managers",
        "__class_getitem__": classmethod(types.GenericAlias),
        "_exposed_": exposed,
        "_methods": {**methods, "#GETVALUE": "getvalue", "__repr__": "repr", "__str__": "repr"},
    }
    return type(name, (Proxy, referent.base), members)


def proxy_of(referent: Referent, typeid: str = "", is_auto: bool = False, manager: object = None) -> Any:
    typeid = typeid or referent.default_typeid()
    name = f"AutoProxy[{typeid}]" if is_auto or referent.base is standard.BaseProxy else referent.base.__name__
    return _proxy_type(referent.kind, name)(referent, typeid, manager)


def referent_of(anchor: Anchor, id: int, kind: int = 0) -> Any:
    """Returns the only referent of that object in this process. It has no pin yet."""
    if known := anchor.referents.get(id):
        return known
    kind = kind or Referent(anchor, id).inspect().kind
    if kind not in _kinds:
        raise DecodingError(f"Object {id} has the kind {kind}, which a manager lacks. Read it with holdfast.Client.")
    return anchor.referents.setdefault(id, _kinds[kind](anchor, id))


def _rebuild(anchor: Anchor, id: int, kind: int, typeid: str, is_auto: bool) -> Any:
    return proxy_of(referent_of(anchor, id, kind), typeid, is_auto)


def copied(argument: Any) -> Any:
    """Returns the content of a proxy, which saves a call for each element, or else the argument itself."""
    return argument._getvalue() if isinstance(argument, Proxy) else argument
