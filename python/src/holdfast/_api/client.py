# SPDX-License-Identifier: Apache-2.0
"""The client: its session, names, watches and transactions."""

from __future__ import annotations

import atexit
import builtins
import contextlib
import inspect
from collections.abc import Callable, Iterable
from typing import Any, Literal

from holdfast._api import locks, transactions
from holdfast._api.callbacks import Listener
from holdfast._api.context import Context
from holdfast._api.factory import Factory
from holdfast._api.holds import HoldGroup
from holdfast._api.locks import Lock
from holdfast._api.objects import Fence, SharedObject
from holdfast._api.plans import (
    PAGE,
    Block,
    Blocking,
    M,
    Plan,
    Request,
    Runner,
    Scoped,
    after,
    nanos,
    operation,
    read_pages,
)
from holdfast._api.positions import After
from holdfast._api.steps import Precondition, Step
from holdfast._api.transactions import Attempt, TransactionResult
from holdfast._api.watches import Watch, as_name, start_watch, subscribe
from holdfast._codec import Codec
from holdfast._core import pb
from holdfast._core.keeper import CLOSED
from holdfast._core.link import Link
from holdfast._core.session import SessionState
from holdfast._core.settings import Settings


class BaseClient(Factory[M], Scoped[M]):
    """The operations of both clients."""

    _runner = Runner

    def __init__(
        self, endpoints: str | Iterable[str] | None = None, *, pickle: bool | Literal["always"] = False, **settings: Any
    ) -> None:
        """Creates a client, which connects at its first call.

        `endpoints` has addresses as "host:port,host:port"; the default is HOLDFAST_ENDPOINTS. `pickle` allows values
        outside the shared model, and so lets each writer of an object run code in this process. The `settings` are
        `name`, `ttl`, `connect_timeout`, `tls`, `ca`, `cert`, `key`, `token`, `token_file`, `user`, `password` and
        `insecure`. Raises ValueError for a wrong value, and TypeError for an unknown name.

        With `pickle="always"`, each collection becomes one pickle. That is faster, but Java cannot read it.
        """
        link = Link(Settings.of(endpoints, **settings))
        codec = Codec(pickles=bool(pickle), prefers_pickles=pickle == "always", to_reference=self._reference)
        self._context = Context(self._runner(link), codec, self._resolve)
        self._listeners: list[Listener] = []
        atexit.register(link.close)

    @property
    def state(self) -> SessionState:
        """State of the session. It is LOST before the first call."""
        return self._context.link.state

    @property
    def session_id(self) -> int:
        """Id of the current session; 0 while none is open."""
        return self._context.link.session.id

    def add_listener(self, listener: Callable[[SessionState], object]) -> None:
        """Reports each new state, in order. The listener may block, and delays no other one.

        A plain function runs on a thread of its own. With asyncio, a coroutine function runs in the caller's loop.
        """
        runner = self._context.runner if inspect.iscoroutinefunction(listener) else Runner(self._context.link)
        self._listeners.append(added := Listener(runner, listener))
        self._context.link.add_listener(added)

    def remove_listener(self, listener: Callable[[SessionState], object]) -> None:
        if added := next((each for each in self._listeners[::-1] if each.function == listener), None):
            self._context.link.remove_listener(added)
            with contextlib.suppress(ValueError):
                self._listeners.remove(added)

    @operation
    def connect(self) -> Plan[None]:
        """Waits for a session. Raises ClusterUnavailableError or AuthenticationError, as any first call would."""
        yield Block(self._context.link.connect)

    @operation
    def close(self) -> Plan[None]:
        """Ends the session, which releases all that it holds. It takes at most 3 s, and also runs at exit."""
        return self._exit(False)

    def _exit(self, failed: bool) -> Plan[None]:
        self._context.end_all(CLOSED())
        yield Block(self._context.link.close)
        atexit.unregister(self._context.link.close)

    @operation
    def open(self, name: str) -> Plan[Any]:
        """Returns an existing object of any kind. Raises NoSuchObjectError."""
        return self._resolve(0, name)

    @operation
    def objects(self, prefix: str = "") -> Plan[builtins.dict[str, str]]:
        """Returns the names with a prefix, in order, each with its kind, such as "lock_table"."""
        return (yield from self._names(prefix))[0]

    @operation
    def baseline(self, prefix: str) -> Plan[tuple[builtins.dict[str, str], int]]:
        """Returns `objects(prefix)` and its revision, `after` which `watch(prefix, prefix=True)` has all changes."""
        yield subscribe(pb.Feed(name=prefix, prefix=True))
        return (yield from self._names(prefix))

    def _names(self, prefix: str) -> Plan[tuple[builtins.dict[str, str], int]]:
        query = pb.Query(names={"prefix": prefix, "limit": PAGE})
        pages = yield from read_pages(self._context.link, query, lambda q, answer: after(q.names, answer.names.next))
        found = [each for page in pages for each in page.names.objects]
        return {each.name: as_name(pb.Kind, each.kind).removeprefix("kind_") for each in found}, pages[0].revision

    @operation
    def delete(self, name: str) -> Plan[bool]:
        """Removes a name, and its object unless a value refers to it. Returns whether the name existed."""
        return bool((yield Request(pb.Command(delete={"name": name}))).decided)

    @operation
    def expire(self, name: str, ttl: float | None) -> Plan[bool]:
        """Deletes a name after `ttl` seconds, or never if that is None. Returns whether the name exists."""
        return bool((yield Request(pb.Command(expire={"name": name, "ttl_nanos": nanos("ttl", ttl)}))).decided)

    @operation
    def drop(self, obj: SharedObject[M]) -> Plan[bool]:
        """Gives up an object without a name that this client has created or taken. Returns whether it had one."""
        dropped = False
        while (yield Request(pb.Command(drop={"object": self._id_of(obj)}))).decided:  # each `pop` adds a handle
            dropped = True
        return dropped

    @operation
    def watch(self, name: str, *, prefix: bool = False, after: After = None, key_prefix: str = "") -> Plan[Watch[M]]:
        """Watches a name, or all names with this `prefix`, from now or `after` a revision or position.

        No object needs to exist. A position may be given as its text; one of another cluster raises CompactedError.
        `key_prefix` omits each change with a key, unless the key is text that begins with it.
        """
        return start_watch(self._context, pb.Feed(name=name, prefix=prefix), after, key_prefix, 0)

    @operation
    def lock_all(self, *each: Lock[M], timeout: float | None = None, lease: float | None = None) -> Plan[HoldGroup[M]]:
        """Acquires locks in the order that all clients use. After TimeoutError or another exception, it holds none."""
        return locks.lock_all(self._context, each, timeout, lease)

    @operation
    def transaction(
        self,
        *,
        when: Iterable[Precondition | Fence] = (),
        then: Iterable[Step[Any]] = (),
        otherwise: Iterable[Step[Any]] = (),
    ) -> Plan[TransactionResult]:
        """Runs the steps of `then` if all conditions are true, and else those of `otherwise`; at most 128 of each.

        A hold as a condition is true while its token is current. A refused step raises its exception and undoes all
        steps. A step that would wait raises WouldWaitError.
        """
        return transactions.commit(self._context, when, list(then), list(otherwise))

    @operation
    def transact(self, function: Callable[[Attempt[M]], Any], attempts: int = 100) -> Plan[Any]:
        """Calls the function until its steps commit with its reads unchanged, and returns its last result.

        The function must have no other effects. Raises TransactionConflictError after the last attempt.
        """
        return transactions.transact(self._context, function, attempts)


class Client(BaseClient[Blocking]):
    """Client whose operations block. It and its objects are safe for use by multiple threads. Times are in seconds.

    A call takes effect once, also across a failover, and then may outlast its timeout. After a lost session, and in a
    forked child, the client opens a new session, and named objects stay usable.
    """
