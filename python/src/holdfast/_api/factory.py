# SPDX-License-Identifier: Apache-2.0
"""Opens and creates the objects of each kind."""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterable
from typing import Any

from holdfast._api.cells import Array, Value, as_cells
from holdfast._api.conditions import Condition
from holdfast._api.elections import Election
from holdfast._api.lists import List
from holdfast._api.locks import Lock, LockTable, ReadWriteLock, RLock
from holdfast._api.mappings import Dict, Namespace, SortedDict
from holdfast._api.objects import SharedObject
from holdfast._api.permits import RateLimiter, Semaphore, as_rate
from holdfast._api.plans import Bound, M, Plan, Request, nanos, operation, timeout_nanos
from holdfast._api.queues import Queue
from holdfast._api.sets import Set
from holdfast._api.signals import Barrier, Event, Latch
from holdfast._codec import reference
from holdfast._core import pb
from holdfast.errors import UnsupportedError

_CLASSES: dict[str, type[SharedObject[Any]]] = {
    "array": Array,
    "barrier": Barrier,
    "condition": Condition,
    "dict": Dict,
    "election": Election,
    "event": Event,
    "latch": Latch,
    "list": List,
    "lock": Lock,
    "lock_table": LockTable,
    "namespace": Namespace,
    "queue": Queue,
    "rate_limiter": RateLimiter,
    "read_write_lock": ReadWriteLock,
    "rlock": RLock,
    "semaphore": Semaphore,
    "set": Set,
    "value": Value,
}


def _ownership(owned: bool) -> Any:
    return pb.OWNERSHIP_SESSION if owned else pb.OWNERSHIP_NONE


def _locking(delay: float, detect: bool) -> dict[str, Any]:
    policy = pb.ON_DEADLOCK_REFUSE if detect else pb.ON_DEADLOCK_WAIT
    return {"lock_delay_nanos": nanos("lock_delay", delay, zero=True), "on_deadlock": policy}


class Factory(Bound[M]):
    """Each method opens the object with that name, and creates it if it does not exist. Keep the result.

    An object of another kind or with other parameters causes ObjectMismatchError. `ttl` deletes a new name after that
    many seconds. Without a name, the object exists until `drop` or the end of the session, and while a value refers to
    it.
    """

    @operation
    def lock(
        self, name: str | None = None, *, owned: bool = True, lock_delay: float = 0, detect_deadlocks: bool = False
    ) -> Plan[Lock[M]]:
        """Opens a lock. Unless it is `owned`, any client may release it, and it outlives the session of its holder.

        The lock stays closed for `lock_delay` seconds after the session or the lease of a holder has expired.
        """
        return self._open(name, lock={"ownership": _ownership(owned), **_locking(lock_delay, detect_deadlocks)})

    @operation
    def rlock(self, name: str | None = None, *, lock_delay: float = 0, detect_deadlocks: bool = True) -> Plan[RLock[M]]:
        return self._open(name, rlock=_locking(lock_delay, detect_deadlocks))

    @operation
    def locks(
        self, name: str | None = None, *, lock_delay: float = 0, detect_deadlocks: bool = True
    ) -> Plan[LockTable[M]]:
        return self._open(name, lock_table={"each_key": _locking(lock_delay, detect_deadlocks)})

    @operation
    def read_write_lock(
        self, name: str | None = None, *, lock_delay: float = 0, detect_deadlocks: bool = True
    ) -> Plan[ReadWriteLock[M]]:
        return self._open(name, read_write_lock={"both_modes": _locking(lock_delay, detect_deadlocks)})

    @operation
    def condition(self, name: str | None, lock: Lock[M]) -> Plan[Condition[M]]:
        """Opens a condition of a Lock, an RLock or a write lock of this client."""
        if not isinstance(lock, Lock) or lock._context is not self._context or lock._key or lock._shared:
            raise ValueError(f"{lock!r} has no conditions here. Pass a Lock, an RLock or a write lock of this client.")
        condition: Condition[M] = yield from self._open(name, condition={"lock": lock.id})
        condition.lock = lock
        return condition

    @operation
    def semaphore(
        self, name: str | None = None, permits: int = 1, *, bounded: bool = False, owned: bool = True
    ) -> Plan[Semaphore[M]]:
        """Opens a semaphore. Pass `owned=False` if some clients acquire and others release."""
        permits = operator.index(permits)  # a message would take None as 0
        return self._open(name, semaphore={"permits": permits, "bounded": bounded, "ownership": _ownership(owned)})

    @operation
    def rate_limiter(
        self, name: str | None, permits: int, period: float = 1, *, burst: int | None = None
    ) -> Plan[RateLimiter[M]]:
        """Opens a limiter with `permits` for each `period` in seconds. A bucket holds `burst` permits, or `permits`."""
        return self._open(name, rate_limiter=as_rate(permits, period, burst))

    @operation
    def election(self, name: str | None = None, *, lock_delay: float = 1) -> Plan[Election[M]]:
        return self._open(name, election={"lock_delay_nanos": nanos("lock_delay", lock_delay, zero=True)})

    @operation
    def event(self, name: str | None = None, *, ttl: float | None = None) -> Plan[Event[M]]:
        return self._open(name, ttl, event={})

    @operation
    def latch(self, name: str | None, count: int, *, ttl: float | None = None) -> Plan[Latch[M]]:
        return self._open(name, ttl, latch={"count": operator.index(count)})

    @operation
    def barrier(
        self,
        name: str | None,
        parties: int,
        action: Callable[[], object] | None = None,
        timeout: float | None = None,
        *,
        ttl: float | None = None,
    ) -> Plan[Barrier[M]]:
        """Opens a barrier. The action belongs to this instance. In each round, the last party with one runs it."""
        parameters = {"parties": parties, "timeout_nanos": timeout_nanos(timeout)}
        barrier: Barrier[M] = yield from self._open(name, ttl, barrier=parameters)
        barrier._action = action
        return barrier

    @operation
    def queue(
        self,
        name: str | None = None,
        maxsize: int = 0,
        *,
        max_deliveries: int = 0,
        dead_letter: Queue[M] | None = None,
        ttl: float | None = None,
    ) -> Plan[Queue[M]]:
        """Opens a queue. An item that returns after `max_deliveries` moves to `dead_letter`, or is dropped."""
        target = 0 if dead_letter is None else self._id_of(dead_letter)
        parameters = {"maxsize": max(maxsize, 0), "max_deliveries": max_deliveries, "dead_letter": target}
        return self._open(name, ttl, queue=parameters)

    @operation
    def value(
        self, name: str | None = None, typecode: str = "q", initial: Any = 0, *, ttl: float | None = None
    ) -> Plan[Value[M]]:
        """Opens a cell, by default an integer of 64 bits. `initial` applies only to a new one."""
        return self._open(name, ttl, value={"typecode": typecode, "initial": self._context.codec.encode(initial)})

    @operation
    def array(
        self, name: str | None, typecode: str, cells: int | Iterable[Any], *, ttl: float | None = None
    ) -> Plan[Array[M]]:
        """Opens an array. `cells` is its length, or the initial content of at most 1 MiB."""
        if isinstance(cells, int):
            return self._open(name, ttl, array={"typecode": typecode, "length": cells})
        values = list(cells)
        initial = as_cells(typecode, values)
        return self._open(name, ttl, array={"typecode": typecode, "length": len(values), "initial": initial})

    @operation
    def namespace(self, name: str | None = None, *, ttl: float | None = None) -> Plan[Namespace[M]]:
        return self._open(name, ttl, namespace={})

    @operation
    def sorted_dict(self, name: str | None = None, *, ttl: float | None = None) -> Plan[SortedDict[M]]:
        return self._open(name, ttl, dict={"sorted": True})

    @operation
    def dict(self, name: str | None = None, *, exact_keys: bool = False, ttl: float | None = None) -> Plan[Dict[M]]:
        """Opens a dict. With `exact_keys`, this instance treats 1, 1.0 and True as three keys, as Java does."""
        opened: Dict[M] = yield from self._open(name, ttl, dict={})
        opened._exact_keys = exact_keys
        return opened

    @operation
    def set(self, name: str | None = None, *, exact_keys: bool = False, ttl: float | None = None) -> Plan[Set[M]]:
        """Opens a set. `exact_keys` is that of `dict`."""
        opened: Set[M] = yield from self._open(name, ttl, set={})
        opened._exact_keys = exact_keys
        return opened

    @operation
    def list(self, name: str | None = None, *, ttl: float | None = None) -> Plan[List[M]]:
        return self._open(name, ttl, list={})

    def _open(self, name: str | None, ttl: float | None = None, **kind: Any) -> Plan[Any]:
        parameters = pb.Parameters(**kind)
        if isinstance(name, str):
            request = Request(pb.Command(open={"name": name, "parameters": parameters, "ttl_nanos": nanos("ttl", ttl)}))
        elif name is not None:
            raise TypeError(f"The name of an object is {name!r}. Pass a str, or None for an object without a name.")
        elif ttl is not None:
            raise ValueError("Only a name can have a TTL. Pass a name.")
        else:
            request = Request(pb.Command(create={"parameters": parameters}))
            request.give_back = lambda reply, session: session.submit(pb.Command(drop={"object": reply.opened.object}))
        return self._instance((yield request).opened.object, name, parameters)

    def _instance(self, object_id: int, name: str | None, parameters: pb.Parameters) -> SharedObject[M]:
        kind = SortedDict if parameters.dict.sorted else _CLASSES.get(parameters.WhichOneof("kind"))
        if kind is None:
            raise UnsupportedError(f"This client does not support the kind of the object {object_id}. Upgrade it.")
        return kind(self._context, object_id, name, parameters)

    def _resolve(self, object_id: int, name: str = "") -> Plan[Any]:
        state = (yield Request(pb.Query(inspect={"object": object_id, "name": name}))).inspection
        found = self._instance(state.object, state.name or None, state.parameters)
        if isinstance(found, Condition):
            lock = yield from self._resolve(state.parameters.condition.lock)
            found.lock = lock.write if isinstance(lock, ReadWriteLock) else lock
        return found

    def _id_of(self, obj: SharedObject[Any]) -> int:
        if not isinstance(obj, SharedObject):
            raise TypeError(f"{obj!r} is no shared object. Open it with the client first.")
        if obj._context.link.cluster != self._context.link.cluster:
            raise ValueError(f"{obj!r} belongs to another cluster.")
        if isinstance(obj, Lock) and obj._key:
            raise ValueError(f"{obj!r} is a key and no object. Use its table.")
        return obj.id

    def _reference(self, obj: object) -> pb.Reference | None:
        if not isinstance(obj, SharedObject):
            return None
        return reference(self._id_of(obj), pb.Kind.Value("KIND_" + obj._parameters.WhichOneof("kind").upper()))
