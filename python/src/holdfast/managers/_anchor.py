# SPDX-License-Identifier: Apache-2.0
"""The lifetime of a manager's objects.

A manager is a named dict with a TTL, its anchor. Each process has an entry there, a pin, for each object to which it
has a proxy. Pins do not depend on sessions, so objects survive the loss of one. Deleting the name reclaims them all.

A pin lingers after its last proxy. So a process that inherits or unpickles a proxy needs no round trip, and does not
race with the sender: a thread adds the pin later, if the proxy still exists. No lock protects the pins, because each
round of that thread repairs the result of a race.
"""

from __future__ import annotations

import dataclasses
import os
import threading
import time
import weakref
from collections.abc import Callable, Collection, Mapping, Sequence
from multiprocessing import context, current_process, util
from typing import Any, NamedTuple

from holdfast._api.grants import Grants
from holdfast._core import pb, threads
from holdfast._core.call import log
from holdfast._core.link import Link
from holdfast._core.session import Session
from holdfast._core.settings import Settings
from holdfast.errors import ClientClosedError, HoldfastError, ObjectDeletedError, OtherClusterError, SessionLostError
from holdfast.managers import _node
from holdfast.managers._descriptors import Descriptors
from holdfast.managers._runner import Runner

LINGER_SECONDS = 60.0
ROUND_SECONDS = 5.0
CLOSE_SECONDS = 10.0
GONE = ObjectDeletedError, ClientClosedError, OtherClusterError
"""The errors that a program receives as `Anchor.gone`."""
_LAST_ROUND_SECONDS = 3.0
_PINS_AT_ONCE = 1_000
_anchors: dict[tuple[str, int], Anchor] = {}


class ManagerShutDownError(HoldfastError, BrokenPipeError, EOFError):
    """The object or its manager no longer exists. The standard manager raises one of the two built-in base classes."""


def nanos(seconds: float | None) -> int | None:
    """Returns a timeout for the protocol. A negative one is 0."""
    return None if seconds is None else int(min(max(0, seconds), 1e9) * 1e9)


class Place(NamedTuple):
    """Everything but the settings that a process needs to use a manager."""

    name: str
    id: int
    keep: float
    auto_release: bool
    folder: str
    """Folder of the private node; empty for a cluster."""
    pipeline: bool = False
    prefers_pickles: bool = False


@dataclasses.dataclass
class _Activity:
    calls: int
    """Changes with each call of a proxy in this process."""


activity = _Activity(0)  # a change of a class attribute would discard the interpreter's caches for that class


class Anchor:
    """A manager's session and pins in this process."""

    def __init__(self, link: Link, cluster: str, place: Place) -> None:
        from holdfast.managers._values import Values  # values have proxies, which have anchors

        self.link, self.cluster, self.place = link, cluster, place
        # A child that starts while there is no leader waits as long as its parent, which has a session.
        patience = max(link.settings.connect_timeout, link.settings.ttl)
        self.settings = link.settings = dataclasses.replace(link.settings, cluster=cluster, connect_timeout=patience)
        self.referents: weakref.WeakValueDictionary[int, Any] = weakref.WeakValueDictionary()
        self.managers: weakref.WeakSet[object] = weakref.WeakSet()
        self._node_use = _node.use(place.folder) if place.folder else None
        self.runner = Runner(link)
        self.values: Values = Values(self)
        self._descriptors: dict[int, Descriptors] = {}  # `setdefault` elects one
        self.reset()
        util.register_after_fork(self, Anchor._begin_process)

    @classmethod
    def of(cls, link: Link, cluster: str, place: Place) -> Anchor:
        """Returns the only anchor of that manager in this process, and takes over the link."""
        new = cls(link, cluster, place)
        anchor = _anchors.setdefault((cluster, place.id), new)
        if anchor is not new or (place.folder and not new._node_use):
            new.end()
        anchor.tend()
        return anchor

    def reset(self) -> None:
        """Forgets everything that belongs to the parent process."""
        self.runner.reset()
        self.values.context.grants = Grants()
        if inherited := self._descriptors.pop(0, None):
            inherited.leave_to_parent()
        self.scalar_bytes = 0
        """Size of the largest scalar that a proxy may write without `invoke`. It is 0 before the first write."""
        self.renew_claim: Callable[[], object] | None = None
        self._handles: dict[int, list[tuple[Session, int]]] = {}  # by thread
        self.ended = threading.Event()
        self._process = os.urandom(8).hex()
        self._pinned: set[int] = set()
        self._threads: dict[int, list[threading.Thread]] = {}  # `setdefault` elects one
        self._at_exit: util.Finalize[Any] | None = None

    def __reduce__(self) -> tuple[Any, ...]:
        self.runner.pipeline.wait()  # the receiver must find the earlier writes
        fields = dict(vars(self.settings))
        if context.get_spawning_popen() is None:  # like an authkey, secrets go only to a child that starts
            fields.update(token=None, user=None, password=None)
        return _rebuild, (fields, self.place)

    def gone(self) -> ManagerShutDownError:
        return ManagerShutDownError(
            f"The object no longer exists: its manager {self.place.name} has shut down, or no process has kept it."
        )

    def invoke(
        self, function: Callable[..., Any], args: Sequence[Any] = (), kwds: Mapping[str, Any] | None = None
    ) -> Any:
        """Runs one call of a proxy or manager, and then drops the handles that it has needed."""
        if not self._threads:
            self.tend()
        handles = self._handles
        outer = handles.pop(threading.get_ident(), None) if handles else None  # pickling may call a proxy
        try:
            return function(*args, **kwds) if kwds else function(*args)
        except GONE as error:
            raise self.gone() from error
        finally:
            activity.calls += 1
            if handles:
                for session, id in handles.pop(threading.get_ident(), ()):
                    session.submit(pb.Command(drop={"object": id}))
            if outer:
                handles[threading.get_ident()] = outer

    def drop_later(self, session: Session, id: int) -> None:
        """Drops a handle at the end of the caller's `invoke`."""
        self._handles.setdefault(threading.get_ident(), []).append((session, id))

    def create(self, parameters: pb.Parameters, name: str = "") -> pb.Opened:
        """Opens a name, or creates an object that exists at least until the end of the caller's `invoke`."""
        wanted = {"parameters": parameters}
        command = pb.Command(open={"name": name, **wanted}) if name else pb.Command(create=wanted)
        reply, session = self.runner.send(command)
        self.drop_later(session, reply.opened.object)
        return reply.opened

    def inspect(self, id: int) -> pb.Inspection:
        return self.runner.send(pb.Query(inspect={"object": id}))[0].inspection

    def may_defer(self) -> bool:
        """Returns whether another thread may send the caller's write: it needs neither handles nor a fence."""
        if (self._handles and threading.get_ident() in self._handles) or (self.runner.holds and self.runner.fence()):
            return False
        return not current_process().daemon  # the workers of a Pool are terminated, and would lose their writes

    def flush(self) -> None:
        self.invoke(self.runner.pipeline.flush)

    def descriptors(self) -> Descriptors:
        if not self._descriptors and self._descriptors.setdefault(0, new := Descriptors()) is not new:
            new.close()
        return self._descriptors[0]

    def pin(self, objects: Collection[int]) -> None:
        """Blocks until these objects have pins. Raises ObjectDeletedError if one does not exist."""
        new = set(objects) - self._pinned
        for command in self._updates(new, self.place.keep):
            try:
                self.link.call(command)
            except SessionLostError:
                self.link.call(command)
        self._pinned |= new

    def _updates(self, objects: Collection[int], seconds: float) -> list[pb.Command]:
        pins = [
            {"key": {"text": f"{self._process}/{each}"}, "value": {"reference": {"object": each}}} for each in objects
        ]
        updates = (
            pb.DictUpdate(entries=pins[at : at + _PINS_AT_ONCE], ttl_nanos=nanos(seconds))
            for at in range(0, len(pins), _PINS_AT_ONCE)
        )
        return [pb.Command(dict=pb.DictCommand(object=self.place.id, update=update)) for update in updates]

    def _write(self, objects: Collection[int], seconds: float) -> None:
        """Writes the pins of those objects that still exist."""
        try:
            for command in self._updates(objects, seconds):
                self.link.call(command)
        except ObjectDeletedError:
            self._require_anchor()
            if len(objects) > 1:
                self._write(list(objects)[::2], seconds)
                self._write(list(objects)[1::2], seconds)

    def _require_anchor(self) -> None:
        self.link.query(pb.Query(dict=pb.DictQuery(object=self.place.id, size=pb.DictSize())))

    def tend(self) -> None:
        """Starts the thread that maintains the pins, unless it runs."""
        if not self._threads and not self.link.closed:
            started: list[threading.Thread] = []
            if self._threads.setdefault(0, started) is started:
                self._begin_process()
                started.append(threads.start("holdfast-anchor", self._run))

    def _begin_process(self) -> None:
        # A child of the fork server forgets its finalizers after it has unpickled its arguments.
        if not self.link.closed and not (self._at_exit and self._at_exit.still_active()):
            self._at_exit = util.Finalize(None, self._leave, exitpriority=-20)
        self.tend()

    def _run(self) -> None:
        keep, renewed = self.place.keep, float("-inf")
        while not self.ended.wait(min(ROUND_SECONDS, keep / 8)):
            threads.stop_if_inherited()
            now = time.monotonic()
            renews = now - renewed >= min(LINGER_SECONDS, keep / 4)
            try:
                if self.place.folder and not os.path.exists(self.place.folder):
                    return self.end()
                self._round(renews)
                renewed = now if renews else renewed
            except ObjectDeletedError:
                self.end()
            except HoldfastError as error:
                log.warning("renewal failed manager=%s error=%s", self.place.name, error)

    def _round(self, renews: bool) -> None:
        wanted = {referent.id for each in self.referents.valuerefs() if (referent := each())}
        if renews:
            self._require_anchor()
            if wanted or self.managers:
                self.link.call(pb.Command(expire={"name": self.place.name, "ttl_nanos": nanos(self.place.keep)}))
        self._write(wanted if renews else wanted - self._pinned, self.place.keep)
        self._pinned |= wanted
        unused = {each for each in self._pinned - wanted if each not in self.referents}
        self._write(unused, min(LINGER_SECONDS, self.place.keep))
        self._pinned -= unused
        if renew_claim := self.renew_claim:
            renew_claim()
        if descriptors := self._descriptors.get(0):
            descriptors.sweep(self.link)

    def _leave(self) -> None:
        """Runs when the process exits."""
        try:
            self.runner.pipeline.close()
        finally:
            self._unpin()

    def _unpin(self) -> None:
        if not self.link.session.id:
            return
        has_users = sum(not thread.name.startswith("holdfast-") for thread in threading.enumerate()) > 1
        if not has_users:
            self.ended.set()
            for thread in self._threads.get(0, ()):  # its round would renew the pins after their release
                threads.join(thread, _LAST_ROUND_SECONDS)
        for command in self._updates(list(self._pinned), min(LINGER_SECONDS, self.place.keep)):
            self.link.submit(command)
        self._pinned = set()
        if has_users:
            # Other threads may still use the session. Any command acknowledges the items that they have taken.
            self.link.submit(pb.Command(drop={"object": self.place.id})).wait(CLOSE_SECONDS)
        else:
            self.end()

    def end(self) -> None:
        """Closes the session. All later calls fail."""
        if _anchors.get((self.cluster, self.place.id)) is self:
            _anchors.pop((self.cluster, self.place.id), None)
        self.ended.set()
        self.link.close()
        if self._at_exit:
            self._at_exit.cancel()
        if self._node_use:
            self._node_use.close()
        if descriptors := self._descriptors.pop(0, None):
            descriptors.close()
        for thread in self._threads.pop(0, ()):
            if thread.is_alive() and thread is not threading.current_thread():
                thread.join(CLOSE_SECONDS)


def _rebuild(fields: dict[str, Any], place: Place) -> Anchor:
    if known := _anchors.get((fields["cluster"], place.id)):
        return known
    settings = Settings(**fields) if place.folder else Settings.of(**fields)
    if place.folder and not os.path.exists(place.folder):
        settings = Settings(settings.endpoints)  # the certificates are gone, and the anchor ends without a connection
    return Anchor.of(Link(settings), fields["cluster"], place)


def _in_child() -> None:
    for anchor in _anchors.values():
        anchor.reset()


def _before_fork() -> None:
    for anchor in list(_anchors.values()):
        anchor.runner.pipeline.wait()  # the child must find the earlier writes


threads.after_fork(_in_child)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork)
