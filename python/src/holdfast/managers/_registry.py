# SPDX-License-Identifier: Apache-2.0
"""The types of a manager, and the meaning of `register`.

A registered function that returns one object becomes a named object. A registered standard type is another name for
that type. Anything else is hosted by the standard server. The anchor records all three, so a manager that only connects
needs no callable.
"""

from __future__ import annotations

import array
import inspect
import queue
import threading
import traceback
from typing import Any

from holdfast._codec import reference
from holdfast._core import pb
from holdfast.managers import _cells, _choices, _hashed, _locks, _queue, _sequences, _signals
from holdfast.managers._anchor import Anchor
from holdfast.managers._callables import stored_objects
from holdfast.managers._proxy import Referent, copied, proxy_of, referent_of, standard


def _factories() -> dict[str, Any]:
    """Returns the current constructors. A patch of gevent or eventlet replaces some, also after this import."""
    return {
        **{
            name: getattr(threading, name)
            for name in "Lock RLock Condition Semaphore BoundedSemaphore Event Barrier".split()
        },
        **{name: getattr(standard, name) for name in ("Value", "Array", "Namespace")},
        **{"Queue": queue.Queue, "JoinableQueue": queue.Queue, "list": list, "dict": dict, "set": set},
    }


def _types() -> dict[type, type[Referent]]:
    return {
        type(threading.Lock()): _locks.Lock,
        type(threading.RLock()): _locks.RLock,
        threading.Condition: _locks.Condition,
        threading.Semaphore: _signals.Semaphore,
        threading.BoundedSemaphore: _signals.Semaphore,
        threading.Event: _signals.Event,
        threading.Barrier: _signals.Barrier,
        standard.Value: _cells.Value,
        standard.Namespace: _cells.Namespace,
        array.array: _sequences.Array,
        list: _sequences.List,
        dict: _hashed.Dict,
        set: _hashed.Set,
        queue.Queue: _queue.Queue,
    }


FACTORIES, _REFERENTS = _factories(), _types()
HOSTED = object()
_MAX_SELECTED = 100_000


def resolve(registered: dict[str, tuple[Any, Any, Any]]) -> dict[str, Any]:
    """Returns for each typeid the name of a standard type, the object that its function returns, or HOSTED.

    Hosted code may use the objects that other functions return. So if anything is hosted, all functions are.
    Only then does `method_to_typeid` apply: programs rely on replicated types with that argument.
    """
    types, functions, hosts = {}, {}, False
    factories = [*FACTORIES.items(), *_factories().items()]
    _REFERENTS.update(_types())
    for typeid, (function, proxytype, _) in registered.items():
        if function is None:
            continue
        if proxytype and proxytype is not _hashed.SetProxy and proxytype.__module__ != standard.__name__:
            hosts = True
        elif name := next((name for name, factory in factories if function is factory), None):
            types[typeid] = name
        else:
            functions[typeid] = function
    if not hosts and (objects := stored_objects(functions, _REFERENTS)) is not None:
        return {**objects, **types}
    plain = {typeid: name for typeid, name in types.items() if set(registered[typeid][2] or ()) <= {"__iter__"}}
    return {**dict.fromkeys(registered, HOSTED), **plain}


def announce(anchor: Anchor, registered: dict[str, Any], resolved: dict[str, Any], redirects: bool) -> list[str]:
    """Publishes the results of `resolve`, and returns the names of the objects.

    With `redirects`, the methods of the local objects call the shared ones, if their types allow that.
    """
    published: dict[int, tuple[Any, Referent]] = {}  # the local object keeps its id in use
    names: list[str] = []
    entries, has_choices = [], False

    def publish(local: Any, name: str) -> Referent:
        if id(local) not in published:
            if name:
                names.extend([name, name + "/lock"] if isinstance(local, threading.Condition) else [name])
            kind = _REFERENTS[type(local)]
            is_redirected = redirects and kind in (_queue.Queue, _signals.Event)
            if is_redirected and not hasattr(local, "__dict__"):
                raise TypeError(f"get_server cannot replace the methods of {local!r}. Call start, and use a proxy.")
            published[id(local)] = local, kind.publish(anchor, local, name)
            if is_redirected:
                proxy = proxy_of(published[id(local)][1])
                vars(local).update({method: getattr(proxy, method) for method in proxy._exposed_})
        return published[id(local)][1]

    def select(typeid: str, args: tuple[Any, ...], kwds: dict[str, Any]) -> Referent:
        local = registered[typeid][0](*args, **kwds)
        if type(local) not in _REFERENTS or (id(local) not in published and len(published) >= _MAX_SELECTED):
            raise TypeError(
                f"{typeid} is replicated, so it can return at most {_MAX_SELECTED} objects of a manager's types, and "
                f"not this {type(local).__name__}. Remove the defaults of its function to host it."
            )
        return publish(local, "")

    for typeid, local in resolved.items():
        if local is HOSTED:
            value = pb.Value(boolean=True)
        elif isinstance(local, str):
            value = pb.Value(text=local)
        else:
            referent = publish(local, f"{anchor.place.name}/{typeid}")
            value = pb.Value(reference=reference(referent.id, referent.kind))
            parameters = inspect.signature(registered[typeid][0]).parameters.values()
            has_choices |= any(each.default is not local for each in parameters)
        entries.append(pb.MapEntry(key={"text": "type/" + typeid}, value=value))
    if has_choices:
        calls = _choices.serve(anchor, select)
        entries.append(pb.MapEntry(key={"text": "calls"}, value=pb.Value(reference=reference(calls.id, calls.kind))))
    entries.append(pb.MapEntry(key={"text": "started"}, value={"boolean": True}))
    anchor.runner.send(pb.Command(dict={"object": anchor.place.id, "update": {"entries": entries}}))
    return names


def _entry(anchor: Anchor, key: str) -> pb.Value:
    query = pb.Query(dict={"object": anchor.place.id, "get": {"key": {"text": key}}})
    return anchor.runner.send(query)[0].dict.found.value


def lookup(anchor: Anchor, typeid: str, args: tuple[Any, ...], kwds: dict[str, Any]) -> Any:
    """Returns the referent for a call of a registered method, or HOSTED."""
    found = _entry(anchor, "type/" + typeid)
    if found.boolean:
        return HOSTED
    if not found.HasField("reference"):
        return construct(anchor, found.text or typeid, args, kwds)
    if args or kwds:
        if not (calls := _entry(anchor, "calls").reference).object:
            raise TypeError(f"{typeid} is one replicated object, and takes no arguments.")
        return _choices.ask(referent_of(anchor, calls.object, calls.kind), typeid, args, kwds)
    return referent_of(anchor, found.reference.object, found.reference.kind)


def construct(anchor: Anchor, typeid: str, args: tuple[Any, ...], kwds: dict[str, Any]) -> Referent:
    """Creates an object of a standard type. CPython's own constructor checks the arguments."""
    if typeid in ("list", "dict", "set"):
        args = tuple(map(copied, args))
    try:
        local = FACTORIES[typeid](*args, **kwds)
    except Exception:
        raise standard.RemoteError(traceback.format_exc()) from None
    if type(local) not in _REFERENTS:
        _REFERENTS.update(_types())
    return _REFERENTS[type(local)].publish(anchor, local, "")
