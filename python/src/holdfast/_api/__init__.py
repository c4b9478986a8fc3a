# SPDX-License-Identifier: Apache-2.0
"""The classes that `holdfast` exports. Read `plans` first."""

from holdfast._api.backlog import EntryChange
from holdfast._api.caches import CachedDict
from holdfast._api.candidacies import Candidacy
from holdfast._api.cells import Array, Value
from holdfast._api.client import Client
from holdfast._api.conditions import Condition
from holdfast._api.elections import Election, Leadership
from holdfast._api.holds import Hold, HoldGroup
from holdfast._api.lists import List
from holdfast._api.locks import Lock, LockTable, ReadWriteLock, RLock
from holdfast._api.mappings import ABSENT, Dict, Namespace, SortedDict
from holdfast._api.objects import Guard, SharedObject
from holdfast._api.observers import Leader, Observer
from holdfast._api.permits import RateLimiter, Reservation, Semaphore
from holdfast._api.plans import Blocking
from holdfast._api.positions import WatchPosition
from holdfast._api.queues import Delivery, Queue
from holdfast._api.registrations import Registration
from holdfast._api.sets import Set
from holdfast._api.signals import Barrier, Event, Latch
from holdfast._api.steps import Precondition, Stale, Step
from holdfast._api.transactions import Attempt, TransactionResult
from holdfast._api.watches import Change, ChangeBatch, Watch
from holdfast._codec import Opaque
from holdfast._core.session import SessionState

__all__ = [
    "ABSENT",
    "Array",
    "Attempt",
    "Barrier",
    "Blocking",
    "CachedDict",
    "Candidacy",
    "Change",
    "ChangeBatch",
    "Client",
    "Condition",
    "Delivery",
    "Dict",
    "Election",
    "EntryChange",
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
    "Observer",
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
    "WatchPosition",
]
