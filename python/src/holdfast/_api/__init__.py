# SPDX-License-Identifier: Apache-2.0
"""The classes that `holdfast` exports. Read `plans` first."""

from holdfast._api.caches import CachedDict
from holdfast._api.cells import Array, Value
from holdfast._api.client import Client
from holdfast._api.conditions import Condition
from holdfast._api.elections import Election, Leader, Leadership
from holdfast._api.holds import Hold, HoldGroup
from holdfast._api.lists import List
from holdfast._api.locks import Lock, LockTable, ReadWriteLock, RLock
from holdfast._api.mappings import Dict, Namespace, Set, SortedDict
from holdfast._api.objects import Guard, SharedObject
from holdfast._api.permits import RateLimiter, Reservation, Semaphore
from holdfast._api.plans import Blocking
from holdfast._api.queues import Delivery, Queue
from holdfast._api.registrations import Registration
from holdfast._api.signals import Barrier, Event, Latch
from holdfast._api.steps import Precondition, Stale, Step
from holdfast._api.transactions import Attempt, TransactionResult
from holdfast._api.watches import Change, ChangeBatch, Watch
from holdfast._codec import Opaque
from holdfast._core.session import SessionState

__all__ = [
    "Array",
    "Attempt",
    "Barrier",
    "Blocking",
    "CachedDict",
    "Change",
    "ChangeBatch",
    "Client",
    "Condition",
    "Delivery",
    "Dict",
    "Election",
    "Event",
    "Guard",
    "Hold",
    "HoldGroup",
    "Latch",
    "Leader",
    "Leadership",
    "List",
    "Lock",
    "LockTable",
    "Namespace",
    "Opaque",
    "Precondition",
    "Queue",
    "RLock",
    "RateLimiter",
    "ReadWriteLock",
    "Registration",
    "Reservation",
    "Semaphore",
    "SessionState",
    "Set",
    "SharedObject",
    "SortedDict",
    "Stale",
    "Step",
    "TransactionResult",
    "Value",
    "Watch",
]
