# SPDX-License-Identifier: Apache-2.0
"""Managers: their start, their address and their end."""

from __future__ import annotations

import contextlib
import copy
import errno
import hashlib
import multiprocessing
import os
import secrets
import sys
import threading
import types
from collections.abc import Callable, Iterable
from multiprocessing import util
from multiprocessing.managers import BaseManager as StandardBaseManager
from multiprocessing.managers import SyncManager as StandardSyncManager
from typing import TYPE_CHECKING, Any, ClassVar

from holdfast._core import pb
from holdfast._core.link import Link
from holdfast._core.settings import Settings
from holdfast.errors import ClientClosedError, NoSuchObjectError, ObjectDeletedError, UnsupportedError
from holdfast.managers import _node, _registry
from holdfast.managers._anchor import CLOSE_SECONDS, Anchor, Place, nanos
from holdfast.managers._proxy import proxy_of, standard

_CLUSTER_VERSION = 8


class _PoolHost(StandardSyncManager):
    """The local process that runs pools. The subclass can be pickled after `holdfast run` has replaced its base."""


class BaseManager(StandardBaseManager):
    """A manager without types, for subclasses that call `register`.

    The first five arguments are those of the standard class. `address` only names the manager, by its port or its
    text. `serializer` has no effect.

    Args:
        endpoints: Addresses of nodes. The default is HOLDFAST_ENDPOINTS; without it, a private node starts.
        auto_release: If true, a Lock is released when its process ends, and other processes cannot release it.
        keep: Seconds, at least 1, for which the objects exist without any process, unless `shutdown` deletes them.
        options: Options of `holdfast.Client` for the session, such as `ttl`, `ca` and `token`.
    """

    _registered: ClassVar[dict[str, tuple[Any, Any]]] = {}
    _auto_release = False
    _address: Any
    _anchor: Anchor
    _authkey: bytes
    _ctx: Any
    _state: Any

    def __init__(
        self,
        address: Any = None,
        authkey: bytes | None = None,
        serializer: str = "pickle",
        ctx: Any = None,
        *,
        shutdown_timeout: float = 1.0,
        endpoints: str | Iterable[str] | None = None,
        auto_release: bool | None = None,
        keep: float = 3600.0,
        **options: Any,
    ) -> None:
        # No super(): under `holdfast run`, SharedMemoryManager calls this method, and is not a subclass.
        StandardBaseManager.__init__(self, address, authkey, serializer, ctx)
        if not 1 <= keep <= 1e9:
            raise ValueError(f"keep is {keep!r}; it must be from 1 to 1e9 seconds.")
        if auto_release is not None:
            self._auto_release = bool(auto_release)
        self._shutdown_timeout, self._endpoints, self._keep, self._options = shutdown_timeout, endpoints, keep, options
        self._hosts: dict[int, _PoolHost] = {}  # by process

    @classmethod
    def register(
        cls,
        typeid: str,
        callable: Callable[..., object] | None = None,
        proxytype: Any = None,
        exposed: Any = None,
        method_to_typeid: Any = None,
        create_method: bool = True,
    ) -> None:
        """Adds the method `typeid`, which returns a proxy with all methods of its type.

        `callable` is a type of SyncManager, or a function that always returns the same object of such a type. For
        anything else, `start` and `get_server` raise TypeError.
        """
        cls._registered = {**cls._registered, typeid: (callable, proxytype)}
        if create_method:
            setattr(cls, typeid, _factory(typeid, _registry.lookup, proxytype is None))

    def start(self, initializer: Callable[..., object] | None = None, initargs: Iterable[Any] = ()) -> None:
        """Creates the manager, or takes over the one at its address. `initializer` runs in the process for pools.

        Blocks until the cluster answers. Raises ClusterUnavailableError if there is none, and no node can be started.
        """
        self._start(False, initializer, initargs)

    def _start(self, redirects: bool, initializer: Any = None, initargs: Iterable[Any] = ()) -> None:
        self._require_initial()
        resolved = {name: _registry.resolve(name, *entry) for name, entry in self._registered.items() if entry[0]}
        if self._address is None:
            self._address = secrets.token_hex(16)
        elif isinstance(self._address, tuple) and not self._address[1]:
            self._address = self._address[0], (1 << 16) + secrets.randbelow(1 << 30)  # differs from all real ports
        with contextlib.ExitStack() as undo:
            undo.callback(_stop_host, self._hosts)
            if initializer is not None:
                self._host(initializer, initargs)
            folder = "" if self._has_cluster() else _node.find(self._name)
            if not folder and not self._has_cluster():
                node = _node.PrivateNode.acquire()
                undo.callback(node.release)
                folder = node.folder
                _node.marker(folder, self._name).touch()
                undo.callback(_node.marker(folder, self._name).unlink, missing_ok=True)
            self._attach(folder, self._open)
            undo.callback(self._anchor.end)
            names = _registry.announce(self._anchor, resolved, redirects)
            undo.callback(_delete, self._anchor.link, [self._name, *names])
            undo.callback(_stop_host, self._hosts)  # its workers end before their objects
            self._state.value = standard.State.STARTED
            self.shutdown = util.Finalize(self, _shut_down, (self._state, undo.pop_all()), exitpriority=0)

    def connect(self) -> None:
        """Joins the manager at the address. Raises ConnectionRefusedError if it has not started."""
        folder = "" if self._has_cluster() else _node.find(self._name)
        if folder or self._has_cluster():
            with contextlib.suppress(NoSuchObjectError, ObjectDeletedError):
                self._attach(folder, self._find)
                self._state.value = standard.State.STARTED
                return
        raise ConnectionRefusedError(
            errno.ECONNREFUSED, f"There is no manager {self._name}. Start it, with the same HOLDFAST_ENDPOINTS."
        )

    def get_server(self) -> Any:
        """Starts the manager, and returns an object with `address`, `serve_forever()` and `stop_event`."""
        self._require_initial()
        server = copy.copy(self)  # as in CPython, this manager itself stays in its initial state
        server._state = copy.copy(self._state)
        server._start(redirects=True)
        return _Server(server)

    def join(self, timeout: float | None = None) -> None:
        """Blocks until the manager has shut down, or for `timeout` seconds."""
        self._anchor.ended.wait(timeout)

    @property
    def _name(self) -> str:
        # A server and its clients often name different hosts, such as "" and "example.org".
        return f"python/{self._address[1] if isinstance(self._address, tuple) else self._address}"

    def _has_cluster(self) -> bool:
        return self._endpoints is not None or bool(os.environ.get("HOLDFAST_ENDPOINTS"))

    def _require_initial(self) -> None:
        if self._state.value != standard.State.INITIAL:
            StandardBaseManager.get_server(self)  # raises

    def _attach(self, folder: str, locate: Callable[[Link], pb.Inspection]) -> None:
        link = Link(_node.settings(folder, self._options) if folder else Settings.of(self._endpoints, **self._options))
        try:
            if (version := link.limits.cluster_version) < _CLUSTER_VERSION:
                raise UnsupportedError(f"A manager needs cluster version {_CLUSTER_VERSION}, not {version}. Upgrade.")
            found = locate(link)
            _, keep, auto_release = found.parameters.attachment.list.elements
        except BaseException:
            link.close()
            raise
        place = Place(self._name, found.object, keep.real, auto_release.boolean, folder)
        self._anchor = Anchor.of(link, link.cluster, place)
        self._anchor.managers.add(self)

    def _digest(self, link: Link) -> pb.Value:
        """Returns a hash of the authkey. It keeps programs apart; only the rights in the cluster protect objects."""
        return pb.Value(
            binary=hashlib.pbkdf2_hmac("sha256", self._authkey, (link.cluster + self._name).encode(), 10_000)
        )

    def _open(self, link: Link) -> pb.Inspection:
        facts = [self._digest(link), pb.Value(real=self._keep), pb.Value(boolean=self._auto_release)]
        parameters = pb.Parameters(dict=pb.DictParameters(), attachment={"list": {"elements": facts}})
        link.call(pb.Command(open={"name": self._name, "parameters": parameters, "ttl_nanos": nanos(self._keep)}))
        found = link.query(pb.Query(inspect={"name": self._name})).inspection
        stored = found.parameters.attachment.list.elements
        if stored[:1] != facts[:1]:
            raise OSError(errno.EADDRINUSE, f"{self._name} exists with another authkey. Use another address.")
        # The renewals need the right `manage`. Without it, the start fails, and not the program an hour later.
        link.call(pb.Command(expire={"name": self._name, "ttl_nanos": nanos(stored[1].real)}))
        return found

    def _find(self, link: Link) -> pb.Inspection:
        found = link.query(pb.Query(inspect={"name": self._name})).inspection
        started = pb.Query(dict={"object": found.object, "contains_key": {"key": {"text": "started"}}})
        if not link.query(started).dict.contains:
            raise NoSuchObjectError
        if found.parameters.attachment.list.elements[:1] != [self._digest(link)]:
            raise multiprocessing.AuthenticationError("digest sent was rejected")
        return found

    def _require_started(self) -> None:
        if self._state.value != standard.State.STARTED:
            raise AssertionError("server not yet started")

    def _host(self, initializer: Any = None, initargs: Iterable[Any] = ()) -> Any:
        if os.getpid() not in self._hosts:
            host = _PoolHost(ctx=self._ctx)
            host.start(initializer, initargs)
            self._hosts.setdefault(os.getpid(), host)
        return self._hosts[os.getpid()]

    def _number_of_objects(self) -> int:
        """Returns the number of objects to which this process has a proxy."""
        return len(self._anchor.referents)

    def _debug_info(self) -> str:
        return "\n".join(f"  {each.id:x}: {each.typeid}" for each in list(self._anchor.referents.values()))


def _factory(typeid: str, obtain: Callable[..., Any], is_auto: bool = False) -> Callable[..., Any]:
    def method(self: BaseManager, /, *args: Any, **kwds: Any) -> Any:
        self._require_started()
        self._anchor.tend()
        try:
            return proxy_of(obtain(self._anchor, typeid, args, kwds), typeid, is_auto, self)
        except (ObjectDeletedError, ClientClosedError) as error:
            raise self._anchor.gone() from error

    method.__name__ = typeid
    return method


def _stop_host(hosts: dict[int, _PoolHost]) -> None:
    if host := hosts.pop(os.getpid(), None):
        host.shutdown()


def _delete(link: Link, names: list[str]) -> None:
    calls = [link.submit(pb.Command(delete={"name": name})) for name in names]
    calls[-1].wait(CLOSE_SECONDS)  # if the cluster does not answer, the TTL removes the anchor


def _shut_down(state: Any, steps: contextlib.ExitStack[Any]) -> None:
    state.value = standard.State.SHUTDOWN
    if threading.current_thread().name.startswith("holdfast-"):  # the collector may run on a thread that must not block
        threading.Thread(target=steps.close, daemon=False).start()
    else:
        steps.close()


class _Server:
    """The result of `get_server`. The cluster serves, so this object only keeps the manager."""

    def __init__(self, manager: BaseManager) -> None:
        self._manager = manager
        self.address = manager.address
        self.listener = types.SimpleNamespace(address=manager.address, close=manager.shutdown)
        self.stop_event = threading.Event()

    def serve_forever(self) -> None:
        """Blocks until Ctrl-C or `stop_event`. Then shuts the manager down, and raises SystemExit."""
        with self._manager, contextlib.suppress(KeyboardInterrupt, SystemExit):
            self.stop_event.wait()
        sys.exit(0)


class SyncManager(BaseManager, StandardSyncManager):
    """A manager with the types of Python 3.14's SyncManager. It takes the arguments of `BaseManager`."""

    def Pool(self, *args: Any, **kwds: Any) -> Any:
        """Returns a proxy of a pool on this machine. It is not replicated, and ends with the manager."""
        self._require_started()
        pool = self._host().Pool(*args, **kwds)
        pool._holdfast_manager = self  # a manager shuts down when it is collected
        return pool

    if TYPE_CHECKING:

        def set(self, items: Iterable[Any] = (), /) -> Any: ...


for _typeid in _registry.FACTORIES:
    setattr(SyncManager, _typeid, _factory(_typeid, _registry.construct))


def Manager(*, auto_release: bool | None = None, **options: Any) -> SyncManager:
    """Returns a started SyncManager. `BaseManager` describes the arguments, and `BaseManager.start` the errors."""
    manager = SyncManager(auto_release=auto_release, **options)
    manager.start()
    return manager
