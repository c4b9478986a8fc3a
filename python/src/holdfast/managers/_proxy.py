# SPDX-License-Identifier: Apache-2.0
"""Proxies, and the referents that run their calls.

The standard proxies pass each call to `_callmethod`. Here it goes to a `Referent`, which takes the place of the object
in the standard manager's process. A referent runs the operations of `holdfast.Client`, and adds lifetimes and
CPython's errors. It often gets such an error from the same call on a local object.
"""

from __future__ import annotations

import contextlib
import functools
import multiprocessing.managers
import time
import types
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, ClassVar, TypeVar

from holdfast._codec import references
from holdfast._core import pb
from holdfast.errors import DecodingError, ObjectDeletedError, TransactionConflictError
from holdfast.managers._anchor import Anchor, activity

standard: Any = multiprocessing.managers  # the stubs lack most of its proxies
R = TypeVar("R", bound="Referent")
_kinds: dict[int, type[Referent]] = {}
T = TypeVar("T")
ABSENT = object()
FRESH_SECONDS = 0.005
_PAGE_ITEMS = 1_000
_ATTEMPTS = 100


class OutdatedError(ObjectDeletedError):
    """A value was replaced after it was read, and an object within it no longer exists."""


def attempts() -> Iterator[int]:
    """Bounds a loop that starts again after a concurrent change."""
    yield from range(_ATTEMPTS)
    raise TransactionConflictError(f"Others changed the object during each of {_ATTEMPTS} attempts. Use a lock.")


class _Parameters:
    """Reads the parameters of an object at their first use, so that unpickling a proxy needs no round trip."""

    def __init__(self, anchor: Anchor, id: int, known: pb.Parameters) -> None:
        self._anchor, self._id, self._known = anchor, id, known

    def __getattr__(self, name: str) -> Any:
        if self._known is None:
            self._known = self._anchor.inspect(self._id).parameters
        return vars(self).setdefault(name, getattr(self._known, name))


class Referent:
    """One object of the cluster. Its methods have the names of the calls, without the outer underscores."""

    kind: ClassVar[int]
    operations: Any
    """The class of `holdfast.Client` for this kind. `shared` is its instance."""
    typeid: ClassVar[str]
    base: ClassVar[Any]
    """The standard proxy."""
    proxy: ClassVar[type[Proxy] | None] = None
    """A subclass of `Proxy` with methods that precede those of the standard proxy."""
    added: ClassVar[str] = ""
    """Methods that the standard proxy lacks in some version of Python."""
    same: ClassVar[str] = ""
    """Methods that are the client's operations, unchanged."""
    pipelined: ClassVar[tuple[str, ...]] = ()
    """Methods that call `defers`."""
    bulk_operation: ClassVar[str]
    """The operation that writes a list of their parts."""

    def __init_subclass__(cls) -> None:
        if "kind" in vars(cls):
            _kinds[cls.kind] = cls

    def __init__(self, anchor: Anchor, id: int, parameters: pb.Parameters = None) -> None:
        self.anchor, self.id = anchor, id
        self.parameters = _Parameters(anchor, id, parameters)
        self.shared: Any = self.operations(anchor.values.context, id, None, self.parameters)
        for name in self.same.split():  # `vars(self)` would slow down each later access to an attribute
            setattr(self, name, getattr(self.shared, name))

    @classmethod
    def publish(cls, anchor: Anchor, local: Any, name: str) -> Referent:
        """Creates a copy of a local object. If `name` is not empty and exists, returns that object unchanged."""
        raise NotImplementedError

    @classmethod
    def create(
        cls: type[R], anchor: Anchor, name: str, fill: Callable[[R], object] | None = None, **parameters: Any
    ) -> R:
        wanted = pb.Parameters(**parameters)
        opened = anchor.create(wanted, name)
        self: R = anchor.referents.setdefault(opened.object, cls(anchor, opened.object, None if name else wanted))
        anchor.pin([self.id])
        if fill and opened.created:
            fill(self)
        return self

    def inspect(self) -> pb.Inspection:
        return self.anchor.inspect(self.id)

    def call(self, **operation: Any) -> Any:
        """Runs a command for which the client has no operation."""
        return getattr(self.anchor.runner.send(self.shared._command(**operation))[0], self.shared._field)

    def ask(self, **question: Any) -> Any:
        return getattr(self.anchor.runner.send(self.shared._ask(**question).message)[0], self.shared._field)

    def take(self, operation: Any, *args: object) -> Any:
        """Runs an operation, and retains the objects in its result until they have pins."""
        step = operation.step(*args)
        message = step._request.message
        command = pb.Command(transaction={"then": [{"query": message}]}) if step._reads else message
        command.retain_results = True
        reply, session = self.anchor.runner.send(command)
        if step._reads:
            reply = reply.transaction.results[0].answer
            values = [reply.dict.found.value, reply.namespace.found.value, reply.list.value, reply.value.value]
        else:
            values = [reply.dict.previous, reply.list.value]
        for value in values:
            for each in references(value):
                self.anchor.drop_later(session, each.object)
        return self.anchor.runner.run(step._finish(None, reply))

    def read(self, operation: Any, *args: object) -> Any:
        """Runs an operation that reads one value."""
        try:
            return operation(*args)
        except OutdatedError:
            return self.take(operation, *args)

    def read_all(self, operation: Callable[[], T]) -> T:
        """Runs an operation that reads pages, which a transaction cannot retain."""
        for _ in attempts():
            with contextlib.suppress(OutdatedError):
                found = operation()
                break
        return found

    @property
    def bulk(self) -> Any:
        return getattr(self.shared, self.bulk_operation)

    def defers(self, part: Any, is_allowed: bool = True) -> bool:
        """Leaves a write to the pipeline. Returns False, after the earlier writes, if the caller must send it."""
        pipeline = self.anchor.runner.pipeline
        if is_allowed and not pipeline.errors and self.anchor.may_defer() and pipeline.add(self, part):
            return True
        pipeline.flush()
        return False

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
        anchor, name = referent.anchor, self._methods[methodname]
        method = getattr(referent, name, None) or getattr(anchor.invoke(referent.getvalue), methodname)
        if not anchor.place.pipeline or name in referent.pipelined:
            return anchor.invoke(method, args, kwds)
        try:
            anchor.flush()
        except Exception:
            if name == "release":  # a `with` block must not keep its lock
                anchor.invoke(method, args, kwds)
            raise
        return anchor.invoke(method, args, kwds)

    def __reduce__(self) -> Any:
        referent = self._referent
        is_auto = type(self).__name__.startswith("AutoProxy")
        return _rebuild, (referent.anchor, referent.id, referent.kind, self._token.typeid, is_auto)


class _Elements(Iterator[Any]):
    """Iterates by index, as over a standard proxy, but reads ahead while the loop does nothing else.

    It reads again after any call of a proxy in this process, and after the loop's body has run for 5 ms in total.
    """

    def __init__(self, proxy: Proxy) -> None:
        self._proxy: Proxy | None = proxy
        self._page: Sequence[Any] = ()
        self._start = self._used = self._calls = 0
        self._is_last = False
        self._spent = self._left_at = 0.0

    def __next__(self) -> Any:
        if self._proxy is None:
            raise StopIteration
        self._spent += time.perf_counter() - self._left_at
        is_fresh = self._calls == activity.calls and self._spent < FRESH_SECONDS
        if not is_fresh or (self._used == len(self._page) and not self._is_last):
            count = min(2 * self._used if is_fresh else self._used, _PAGE_ITEMS) or _PAGE_ITEMS
            self._page, self._is_last = self._proxy._callmethod("#PAGE", (self._start + self._used, count))
            self._start, self._used, self._calls, self._spent = self._start + self._used, 0, activity.calls, 0
        if self._used == len(self._page):
            self._proxy = None
            raise StopIteration
        self._used += 1
        self._left_at = time.perf_counter()
        return self._page[self._used - 1]

    def __reduce__(self) -> tuple[Any, ...]:
        return _Elements, (self._proxy,), {"_start": self._start + self._used}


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
    members: dict[str, Any] = {
        **{each: _forwarder(each) for each in added},
        "__module__": "holdfast.managers",
        "__class_getitem__": classmethod(types.GenericAlias),
        "_exposed_": exposed,
        "_methods": {**methods, "#GETVALUE": "getvalue", "__repr__": "repr", "__str__": "repr"},
    }
    if hasattr(referent, "page"):
        members["__iter__"] = lambda self: _Elements(self)
        members["_methods"]["#PAGE"] = "page"
    return type(name, (referent.proxy or Proxy, referent.base), members)


def proxy_of(referent: Referent, typeid: str = "", is_auto: bool = False, manager: object = None) -> Any:
    typeid = typeid or referent.default_typeid()
    name = f"AutoProxy[{typeid}]" if is_auto or referent.base is standard.BaseProxy else referent.base.__name__
    return _proxy_type(referent.kind, name)(referent, typeid, manager)


def referent_of(anchor: Anchor, id: int, kind: int = 0) -> Any:
    """Returns the only referent of that object in this process. It has no pin yet."""
    if known := anchor.referents.get(id):
        return known
    kind = kind or anchor.inspect(id).kind
    if kind not in _kinds:
        raise DecodingError(f"Object {id} has the kind {kind}, which a manager lacks. Read it with holdfast.Client.")
    return anchor.referents.setdefault(id, _kinds[kind](anchor, id))


def _rebuild(anchor: Anchor, id: int, kind: int, typeid: str, is_auto: bool) -> Any:
    return proxy_of(referent_of(anchor, id, kind), typeid, is_auto)


def copied(argument: Any) -> Any:
    """Returns the content of a proxy, which saves a call for each element, or else the argument itself."""
    return argument._getvalue() if isinstance(argument, Proxy) else argument
