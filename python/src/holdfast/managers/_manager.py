# SPDX-License-Identifier: Apache-2.0
"""Managers: their start, their address and their end."""

from __future__ import annotations

import contextlib
import copy
import errno
import functools
import hashlib
import multiprocessing
import os
import secrets
import threading
from collections.abc import Callable, Iterable
from multiprocessing import util
from multiprocessing.managers import BaseManager as StandardBaseManager
from multiprocessing.managers import SyncManager as StandardSyncManager
from typing import TYPE_CHECKING, Any, ClassVar, Literal

from holdfast._core import pb
from holdfast._core.link import Link
from holdfast._core.settings import Settings
from holdfast.errors import NoSuchObjectError, ObjectDeletedError, UnsupportedError
from holdfast.managers import _hosting, _node, _registry
from holdfast.managers._anchor import CLOSE_SECONDS, Anchor, Place, nanos
from holdfast.managers._claim import Claim
from holdfast.managers._proxy import proxy_of, standard

_CLUSTER_VERSION = 8


class BaseManager(StandardBaseManager):
    """A manager without types, for subclasses that call `register`.

    The first five arguments are those of the standard class. `address` names the manager, by its port or its text.
    Only a manager with types that are not replicated listens there, and uses the `serializer` for them.

    Args:
        endpoints: Addresses of nodes. The default is HOLDFAST_ENDPOINTS; without it, a private node starts.
        auto_release: If true, a Lock is released when its process ends, and other processes cannot release it.
        keep: Seconds, at least 1, for which the objects exist without any process, unless `shutdown` deletes them.
        pipeline: If true, small puts, appends and adds return at once. A later call, or `flush`, raises their errors.
        pickle: With "always", each collection is stored as one pickle. That is faster, but Java cannot read it.
        options: Options of `holdfast.Client` for the session, such as `ttl`, `ca` and `token`.
    """

    _registered: ClassVar[dict[str, tuple[Any, Any, Any]]] = {}
    _defaults: ClassVar[dict[str, Any]] = {}
    """The options of `python -m holdfast run`."""
    _is_hosting = _is_attached = False
    """Whether the manager has a standard server, and an anchor. A started one has at least one of them."""
    _registry: ClassVar[dict[str, Any]]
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
        pipeline: bool | None = None,
        pickle: Literal[True, "always"] | None = None,
        **options: Any,
    ) -> None:
        # No super(): under `holdfast run`, SharedMemoryManager calls this method, and is not a subclass.
        StandardBaseManager.__init__(self, address, authkey, serializer, ctx)
        if not 1 <= keep <= 1e9:
            raise ValueError(f"keep is {keep!r}; it must be from 1 to 1e9 seconds.")
        if pickle not in (None, True, "always"):
            raise ValueError(f'pickle is {pickle!r}; a manager takes True or "always".')
        given = {"auto_release": auto_release, "pipeline": pipeline, "pickle": pickle}
        self._modes = {name: BaseManager._defaults.get(name) if mode is None else mode for name, mode in given.items()}
        self._shutdown_timeout, self._endpoints, self._keep, self._options = shutdown_timeout, endpoints, keep, options
        self._hosts: dict[int, _hosting.PoolHost] = {}  # by process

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
        """Adds the method `typeid`, with the arguments of the standard class.

        The cluster has the objects of a type of SyncManager, and of a function that always returns the same object of
        such a type. A process of the manager serves all others, and the start warns with NotReplicatedWarning.
        """
        super().register(typeid, callable, proxytype, exposed, method_to_typeid, create_method)
        cls._registered = {**cls._registered, typeid: (callable, proxytype, method_to_typeid)}
        if create_method:
            setattr(cls, typeid, _factory(typeid, _registry.lookup, proxytype is None, getattr(cls, typeid)))

    def start(self, initializer: Callable[..., object] | None = None, initargs: Iterable[Any] = ()) -> None:
        """Creates the manager, or takes over that of a failed server. `initializer` runs in its local process.

        Blocks until the cluster answers. Raises ClusterUnavailableError if there is none, and no node can be started.
        Raises OSError if another server has the address.
        """
        self._start(False, initializer, initargs)

    def _start(self, serves: bool, initializer: Any = None, initargs: Iterable[Any] = ()) -> Any:
        """If this process `serves`, returns the standard server for hosted types, or None without any."""
        self._require_initial()
        resolved = _registry.resolve(self._registered)
        server: Any = None
        # As in CPython, SyncManager does not inherit what a library registers with BaseManager itself.
        hosted = [name for name, each in resolved.items() if each is _registry.HOSTED and name in self._registry]
        with contextlib.ExitStack() as undo:
            undo.callback(_hosting.stop_pools, self._hosts)
            self._is_hosting = bool(hosted)
            if hosted:
                _hosting.warn(hosted)
                if serves:
                    server = StandardBaseManager.get_server(self)
                    self._address, stop = server.address, server.listener.close
                else:
                    _hosting.start(self, initializer, initargs)
                    stop = self.shutdown
                undo.callback(stop)
            elif initializer is not None:
                self._host(initializer, initargs)
            needs_node = not hosted or len(hosted) < len(resolved) or isinstance(self, SyncManager)
            if needs_node or self._has_cluster():
                self._publish(undo, resolved, serves)
                # The local processes end before the objects that they use.
                undo.callback(stop if hosted else functools.partial(_hosting.stop_pools, self._hosts))
                undo.callback(self._anchor.flush)
            self._state.value = standard.State.STARTED
            self.shutdown = util.Finalize(self, _shut_down, (self._state, undo.pop_all()), exitpriority=0)
        return server

    def _publish(self, undo: contextlib.ExitStack[Any], resolved: dict[str, Any], redirects: bool) -> None:
        is_known = self._address is not None
        if not is_known:
            self._address = secrets.token_hex(16)
        elif isinstance(self._address, tuple) and not self._address[1]:
            self._address = self._address[0], (1 << 16) + secrets.randbelow(1 << 30)  # differs from all real ports
        folder = _node.find(self._name) if is_known and not self._has_cluster() else ""
        if not folder and not self._has_cluster():
            folder = _node.PrivateNode.of_process().folder
            _node.marker(folder, self._name).touch()
            undo.callback(_node.marker(folder, self._name).unlink, missing_ok=True)
        claim = self._attach(folder, self._open, claims=is_known)
        anchor = self._anchor
        undo.callback(anchor.end)
        if claim:
            claim.renew(anchor.link)  # this process may have had another link to the manager
            anchor.renew_claim = functools.partial(claim.renew, anchor.link)
        names = anchor.invoke(_registry.announce, (anchor, self._registered, resolved, redirects))
        undo.callback(_delete, anchor.link, [self._name, *names], claim)

    def connect(self) -> None:
        """Joins the manager at the address. Raises ConnectionRefusedError if it has not started."""
        folder = "" if self._has_cluster() else _node.find(self._name)
        if folder or self._has_cluster():
            with contextlib.suppress(NoSuchObjectError, ObjectDeletedError):
                self._attach(folder, self._find)
                self._state.value = standard.State.STARTED
                return
        else:  # a manager with only hosted types needs no node
            with contextlib.suppress(OSError, OverflowError):
                StandardBaseManager.connect(self)
                self._is_hosting = True
                return
        raise ConnectionRefusedError(
            errno.ECONNREFUSED, f"There is no manager {self._name}. Start it, with the same HOLDFAST_ENDPOINTS."
        )

    def get_server(self) -> Any:
        """Starts the manager, and returns an object with `address`, `serve_forever()` and `stop_event`."""
        self._require_initial()
        server = copy.copy(self)  # as in CPython, this manager itself stays in its initial state
        server._state = copy.copy(self._state)
        return _hosting.server_of(server, server._start(serves=True))

    def join(self, timeout: float | None = None) -> None:
        """Blocks until the manager has shut down, or for `timeout` seconds."""
        if self._is_hosting:
            StandardBaseManager.join(self, timeout)
        else:
            self._anchor.ended.wait(timeout)

    def flush(self) -> None:
        """Blocks until the pipelined writes of this process have an outcome, and raises the first of their errors."""
        if self._is_attached:
            self._anchor.flush()

    @property
    def _name(self) -> str:
        # A server and its clients often name different hosts, such as "" and "example.org".
        return f"python/{self._address[1] if isinstance(self._address, tuple) else self._address}".replace("\0", "@")

    def _has_cluster(self) -> bool:
        return self._endpoints is not None or bool(os.environ.get("HOLDFAST_ENDPOINTS"))

    def _require_initial(self) -> None:
        if self._state.value != standard.State.INITIAL:
            StandardBaseManager.get_server(self)  # raises

    def _attach(self, folder: str, locate: Callable[[Link], pb.Inspection], claims: bool = False) -> Claim | None:
        link = Link(_node.settings(folder, self._options) if folder else Settings.of(self._endpoints, **self._options))
        try:
            if (version := link.limits.cluster_version) < _CLUSTER_VERSION:
                raise UnsupportedError(f"A manager needs cluster version {_CLUSTER_VERSION}, not {version}. Upgrade.")
            found = locate(link)
            _, keep, auto_release = found.parameters.attachment.list.elements
            if claim := Claim(found.object) if claims else None:
                claim.acquire(link, self._name)
        except BaseException:
            link.close()
            raise
        modes = bool(self._modes["pipeline"]), self._modes["pickle"] == "always"
        place = Place(self._name, found.object, keep.real, auto_release.boolean, folder, *modes)
        self._anchor = Anchor.of(link, link.cluster, place)
        self._anchor.managers.add(self)
        self._is_attached = True
        return claim

    def _digest(self, link: Link) -> pb.Value:
        """Returns a hash of the authkey. It keeps programs apart; only the rights in the cluster protect objects."""
        return pb.Value(
            binary=hashlib.pbkdf2_hmac("sha256", self._authkey, (link.cluster + self._name).encode(), 10_000)
        )

    def _open(self, link: Link) -> pb.Inspection:
        facts = [self._digest(link), pb.Value(real=self._keep), pb.Value(boolean=bool(self._modes["auto_release"]))]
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
            host = _hosting.PoolHost(ctx=self._ctx)
            host.start(initializer, initargs)
            self._hosts.setdefault(os.getpid(), host)
        return self._hosts[os.getpid()]

    def _number_of_objects(self) -> int:
        """Returns the number of objects to which this process has a proxy, and of the hosted ones."""
        hosted: int = vars(StandardBaseManager)["_number_of_objects"](self) if self._is_hosting else 0
        return hosted + len(self._referents())

    def _referents(self) -> list[Any]:
        return list(self._anchor.referents.values()) if self._is_attached else []

    def _debug_info(self) -> str:
        return "\n".join(f"  {each.id:x}: {each.typeid}" for each in self._referents())


def _factory(typeid: str, obtain: Callable[..., Any], is_auto: bool = False, hosted: Any = None) -> Callable[..., Any]:
    def method(self: BaseManager, /, *args: Any, **kwds: Any) -> Any:
        self._require_started()
        if self._is_attached:
            found = self._anchor.invoke(obtain, (self._anchor, typeid, args, kwds))
            if found is not _registry.HOSTED:
                return proxy_of(found, typeid, is_auto, self)
        return (hosted or getattr(StandardSyncManager, typeid))(self, *args, **kwds)

    method.__name__ = typeid
    return method


def _delete(link: Link, names: list[str], claim: Claim | None) -> None:
    if claim and not claim.is_valid(link):
        return
    calls = [link.submit(pb.Command(delete={"name": name})) for name in names]
    calls[-1].wait(CLOSE_SECONDS)  # if the cluster does not answer, the TTL removes the anchor


def _shut_down(state: Any, steps: contextlib.ExitStack[Any]) -> None:
    state.value = standard.State.SHUTDOWN
    if threading.current_thread().name.startswith("holdfast-"):  # the collector may run on a thread that must not block
        threading.Thread(target=steps.close, daemon=False).start()
    else:
        steps.close()


class SyncManager(BaseManager, StandardSyncManager):
    """A manager with the types of Python 3.14's SyncManager. It takes the arguments of `BaseManager`."""

    _registry = dict(vars(StandardSyncManager)["_registry"])

    def Pool(self, *args: Any, **kwds: Any) -> Any:
        """Returns a proxy of a pool on this machine. It is not replicated, and ends with the manager."""
        self._require_started()
        if self._is_hosting:
            return vars(StandardSyncManager)["Pool"](self, *args, **kwds)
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
