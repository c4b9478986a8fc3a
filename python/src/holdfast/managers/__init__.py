# SPDX-License-Identifier: Apache-2.0
"""Replacement for `multiprocessing.managers`, whose objects are in a Holdfast cluster.

    from holdfast.managers import Manager

    with Manager() as manager:
        results = manager.dict()

Proxies are thread-safe, can be pickled, and block during a failover. They unpickle the values that they read, so all
writers must be trusted. docs/python-managers.md lists the differences from the standard manager.
"""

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
    ValueProxy,
)

from holdfast.managers._anchor import ManagerShutDownError
from holdfast.managers._hashed import SetProxy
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
    "RemoteError",
    "SetProxy",
    "ShutDown",
    "SyncManager",
    "ValueProxy",
]
