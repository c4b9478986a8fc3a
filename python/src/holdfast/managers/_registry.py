# SPDX-License-Identifier: Apache-2.0
"""The types of a manager, and the meaning of `register`.

A registered function that returns one object becomes a named object. A registered standard type is another name for
that type. The anchor records both, so a manager that only connects needs no callable.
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
from holdfast.managers import _cells, _hashed, _locks, _queue, _sequences, _signals
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Referent, copied, proxy_of, referent_of, standard

FACTORIES: dict[str, Any] = {
    **{
        name: getattr(threading, name)
        for name in "Lock RLock Condition Semaphore BoundedSemaphore Event Barrier".split()
    },
    **{name: getattr(standard, name) for name in ("Value", "Array", "Namespace")},
    **{"Queue": queue.Queue, "JoinableQueue": queue.Queue, "list": list, "dict": dict, "set": set},
}
_REFERENTS: dict[type, type[Referent]] = {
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


def _refusal(typeid: str, reason: str) -> TypeError:
    return TypeError(
        f"Holdfast cannot serve {typeid!r}: {reason}, and nodes run no Python code. Register a type of SyncManager, "
        "such as queue.Queue or dict, or a function without arguments that always returns the same object of such a "
        "type. Keep custom classes on multiprocessing.managers."
    )


def resolve(typeid: str, function: Any, proxytype: Any) -> Any:
    """Returns the name of a standard type, or the object that the function returns. Raises TypeError otherwise."""
    if proxytype and proxytype is not _hashed.SetProxy and proxytype.__module__ != standard.__name__:
        raise _refusal(typeid, f"{proxytype.__name__} is a custom proxy")
    for name, factory in FACTORIES.items():
        if function is factory:
            return name
    if isinstance(function, type):
        raise _refusal(typeid, f"{function.__name__} is a custom class")
    try:
        inspect.signature(function).bind()
    except (TypeError, ValueError):
        raise _refusal(typeid, "its function needs arguments") from None
    local = function()
    if type(local) not in _REFERENTS:
        raise _refusal(typeid, f"{type(local).__module__}.{type(local).__name__} is a custom class")
    if function() is not local:
        raise _refusal(typeid, "its function returns another object each time")
    return local


def announce(anchor: Anchor, resolved: dict[str, Any], redirects: bool) -> list[str]:
    """Publishes the results of `resolve`, and returns the names of the objects.

    With `redirects`, the methods of the local objects call the shared ones, if their types allow that.
    """
    referents: dict[int, Referent] = {}
    entries, names = [], []
    for typeid, local in resolved.items():
        if isinstance(local, str):
            value = pb.Value(text=local)
        else:
            if id(local) not in referents:
                name = f"{anchor.place.name}/{typeid}"
                names += [name, name + "/lock"] if isinstance(local, threading.Condition) else [name]
                referents[id(local)] = _REFERENTS[type(local)].publish(anchor, local, name)
            referent = referents[id(local)]
            value = pb.Value(reference=reference(referent.id, referent.kind))
            if redirects and isinstance(local, (queue.Queue, threading.Event)):
                proxy = proxy_of(referent)
                vars(local).update({method: getattr(proxy, method) for method in proxy._exposed_})
        entries.append(pb.MapEntry(key={"text": "type/" + typeid}, value=value))
    entries.append(pb.MapEntry(key={"text": "started"}, value={"boolean": True}))
    anchor.call(pb.Command(dict={"object": anchor.place.id, "update": {"entries": entries}}))
    return names


def lookup(anchor: Anchor, typeid: str, args: tuple[Any, ...], kwds: dict[str, Any]) -> Any:
    """Returns the referent for a call of a registered method."""
    query = pb.Query(dict={"object": anchor.place.id, "get": {"key": {"text": "type/" + typeid}}})
    found = anchor.query(query).dict.found.value
    if not found.HasField("reference"):
        return construct(anchor, found.text or typeid, args, kwds)
    if args or kwds:
        raise _refusal(typeid, "the call has arguments")
    return referent_of(anchor, found.reference.object, found.reference.kind)


def construct(anchor: Anchor, typeid: str, args: tuple[Any, ...], kwds: dict[str, Any]) -> Referent:
    """Creates an object of a standard type. CPython's own constructor checks the arguments."""
    if typeid in ("list", "dict", "set"):
        args = tuple(map(copied, args))
    try:
        local = FACTORIES[typeid](*args, **kwds)
    except Exception:
        raise standard.RemoteError(traceback.format_exc()) from None
    return _REFERENTS[type(local)].publish(anchor, local, "")
