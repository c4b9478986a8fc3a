# SPDX-License-Identifier: Apache-2.0
"""The lifetime of a manager's objects.

A manager is a named dict with a TTL, its anchor. Each process has an entry there, a pin, for each object to which it
has a proxy. Pins do not depend on sessions, so objects survive the loss of one. Deleting the name reclaims them all.

A pin lingers after its last proxy. So a process that inherits or unpickles a proxy needs no round trip, and does not
race with the sender: a thread adds the pin later, if the proxy still exists. No lock protects the pins, because each
round of that thread repairs the result of a race.
"""

from __future__ import annotations

import contextlib
import dataclasses
import os
import threading
import time
import weakref
from collections.abc import Collection
from multiprocessing import context, util
from typing import Any, NamedTuple

from holdfast._core import pb
from holdfast._core.call import GiveBack, log
from holdfast._core.link import Link
from holdfast._core.session import Session
from holdfast._core.settings import Settings
from holdfast.errors import HoldfastError, LockLostError, ObjectDeletedError, SessionLostError
from holdfast.managers import _node

LINGER_SECONDS = 60.0
ROUND_SECONDS = 5.0
CLOSE_SECONDS = 10.0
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


class Hold(NamedTuple):
    """One hold of a lock that ends with its session."""

    lock: int
    thread: int
    session: Session


class Anchor:
    """A manager's session and pins in this process."""

    def __init__(self, link: Link, cluster: str, place: Place) -> None:
        self.link, self.cluster, self.place = link, cluster, place
        # A child that starts while there is no leader waits as long as its parent, which has a session.
        patience = max(link.settings.connect_timeout, link.settings.ttl)
        self.settings = link.settings = dataclasses.replace(link.settings, cluster=cluster, connect_timeout=patience)
        self.referents: weakref.WeakValueDictionary[int, Any] = weakref.WeakValueDictionary()
        self.managers: weakref.WeakSet[object] = weakref.WeakSet()
        self._node_use = _node.use(place.folder) if place.folder else None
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
        self.holds: list[Hold] = []
        self.ended = threading.Event()
        self._process = os.urandom(8).hex()
        self._pinned: set[int] = set()
        self._threads: dict[int, threading.Thread] = {}  # `setdefault` elects one
        self._at_exit: util.Finalize[Any] | None = None

    def __reduce__(self) -> tuple[Any, ...]:
        fields = dict(vars(self.settings))
        if context.get_spawning_popen() is None:  # like an authkey, secrets go only to a child that starts
            fields.update(token=None, user=None, password=None)
        return _rebuild, (fields, self.place)

    def gone(self) -> ManagerShutDownError:
        return ManagerShutDownError(
            f"The object no longer exists: its manager {self.place.name} has shut down, or no process has kept it."
        )

    def call(self, command: pb.Command, waits: bool = False, give_back: GiveBack | None = None) -> pb.Reply:
        return self.send(command, waits, give_back)[0]

    def send(
        self, command: pb.Command, waits: bool = False, give_back: GiveBack | None = None, repeats: bool = False
    ) -> tuple[pb.Reply, Session]:
        """Runs a command. `repeats` marks one that the end of a session undoes, so the next session can run it."""
        thread = threading.get_ident()
        # A holder stays with the session of its lock. This fences it: it changes nothing after it has lost the lock.
        held = next((hold.session for hold in self.holds[:] if hold.thread == thread), None) if self.holds else None
        session = held or self.link.session
        try:
            return session.call(command, waits=waits, give_back=give_back), session
        except SessionLostError as error:
            if held:
                raise LockLostError("The session has ended, so this thread has lost its lock. Release it.") from error
            if not repeats:
                raise
        return self.send(command, waits, give_back)

    def query(self, query: pb.Query) -> pb.Answer:
        with contextlib.suppress(SessionLostError):
            return self.link.query(query)
        return self.link.query(query)

    def pin(self, objects: Collection[int]) -> None:
        """Blocks until these objects have pins. Raises ObjectDeletedError if one does not exist."""
        new = set(objects) - self._pinned
        for command in self._updates(new, self.place.keep):
            self.send(command, repeats=True)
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
            thread = threading.Thread(target=self._run, name="holdfast-anchor", daemon=True)
            if self._threads.setdefault(0, thread) is thread:
                self._begin_process()
                thread.start()

    def _begin_process(self) -> None:
        # A child of the fork server forgets its finalizers after it has unpickled its arguments.
        if not self.link.closed and not (self._at_exit and self._at_exit.still_active()):
            self._at_exit = util.Finalize(None, self._leave, exitpriority=-20)
        self.tend()

    def _run(self) -> None:
        keep, renewed = self.place.keep, float("-inf")
        while not self.ended.wait(min(ROUND_SECONDS, keep / 8)):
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

    def _leave(self) -> None:
        """Runs when the process exits."""
        if not self.link.session.id:
            return
        for command in self._updates(list(self._pinned), min(LINGER_SECONDS, self.place.keep)):
            self.link.submit(command)
        self._pinned = set()
        if sum(not thread.name.startswith("holdfast-") for thread in threading.enumerate()) > 1:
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
        thread = self._threads.pop(0, None)
        if thread and thread.is_alive() and thread is not threading.current_thread():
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


os.register_at_fork(after_in_child=_in_child)
