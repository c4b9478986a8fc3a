# SPDX-License-Identifier: Apache-2.0
"""Replacement for `multiprocessing.managers`, whose objects are in a Holdfast cluster.

    from holdfast.managers import Manager

    with Manager() as manager:
        results = manager.dict()

Proxies are thread-safe, can be pickled, and block during a failover. They unpickle the values that they read, so all
writers must be trusted. docs/python-managers.md lists the differences from the standard manager.
"""

import multiprocessing.managers
from multiprocessing.managers import (  # type: ignore[attr-defined]
    AcquirerProxy,
    ArrayProxy,
    BarrierProxy,
    BaseProxy,
    ConditionProxy,
    DictProxy,
    EventProxy,
    ListProxy,
    Namespace,
    NamespaceProxy,
    RemoteError,
    SharedMemoryManager,
    Token,
    ValueProxy,
)
from typing import Any

from holdfast.managers._anchor import ManagerShutDownError
from holdfast.managers._hashed import SetProxy
from holdfast.managers._hosting import NotReplicatedWarning
from holdfast.managers._manager import BaseManager, Manager, SyncManager
from holdfast.managers._queue import ShutDown

__all__ = [
    "AcquirerProxy",
    "ArrayProxy",
    "BarrierProxy",
    "BaseManager",
    "BaseProxy",
    "ConditionProxy",
    "DictProxy",
    "EventProxy",
    "ListProxy",
    "Manager",
    "ManagerShutDownError",
    "Namespace",
    "NamespaceProxy",
    "NotReplicatedWarning",
    "RemoteError",
    "SetProxy",
    "SharedMemoryManager",
    "ShutDown",
    "SyncManager",
    "Token",
    "ValueProxy",
]


def __getattr__(name: str) -> Any:
    """Returns the other names of the standard module, such as MakeProxyType. They depend on the version of Python."""
    if name.startswith("_") or not hasattr(multiprocessing.managers, name):
        raise AttributeError(f"module 'holdfast.managers' has no attribute {name!r}")
    return getattr(multiprocessing.managers, name)


def __dir__() -> list[str]:
    return sorted({*globals(), *(name for name in dir(multiprocessing.managers) if not name.startswith("_"))})
