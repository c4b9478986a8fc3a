# SPDX-License-Identifier: Apache-2.0
"""The entry to this package: calls to a cluster, across failovers, lost sessions and forks."""

from __future__ import annotations

import contextlib
import os
import weakref
from collections.abc import Callable
from typing import TypeVar

from holdfast._core import pb, threads, wire
from holdfast._core.call import OPEN, Call, GiveBack
from holdfast._core.keeper import Keeper
from holdfast._core.leftovers import Leftovers
from holdfast._core.session import Session, SessionState
from holdfast._core.settings import Settings
from holdfast._core.stale import StaleReads
from holdfast.errors import CursorLostError, SessionLostError

T = TypeVar("T")
_READ_ATTEMPTS = 100
_links: weakref.WeakSet[Link] = weakref.WeakSet()


class Link:
    """Opens a session at the first call, and another one after a loss or in a forked child. Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        wire.in_child()
        if settings.uses_tls:
            wire.tls_context(settings)  # reports unusable files at once
        self.settings = settings
        self._begin_process(None)
        _links.add(self)

    def _begin_process(self, parent: Keeper | None) -> None:
        self.keeper = Keeper(self.settings, parent)
        self.stale = StaleReads(self.settings, self.keeper)
        self.leftovers = Leftovers()

    @property
    def session(self) -> Session:
        """The session for new calls. It may not be open yet."""
        self._notice_fork()
        keeper = self.keeper
        successor, session = keeper.successor, keeper.session  # in this order, because `_own` may replace both
        return successor if session.expired and not keeper.close_by else session

    def _notice_fork(self) -> None:
        if self.keeper.process != os.getpid():  # C code has forked, or a hook of the program runs before ours
            wire.in_child()
            _in_child()

    @property
    def cluster(self) -> str:
        return self.keeper.cluster

    @property
    def closed(self) -> bool:
        return self.keeper.close_by is not None

    @property
    def state(self) -> SessionState:
        session = self.session
        self.keeper.observe()
        return SessionState.CLOSED if self.closed else session.state

    @property
    def limits(self) -> pb.Welcome:
        """The last Welcome. Blocks until there is one."""
        if self.keeper.welcome is None:
            self.connect()
        return self.keeper.welcome

    def connect(self) -> Session:
        """Blocks until a session is open, for at most about the connect timeout."""
        while (session := self.session).state is SessionState.LOST:
            try:
                session.post(Call(session, OPEN, b"")).result()
            except SessionLostError:
                if not session.id:
                    raise
        return session

    def call(self, command: pb.Command, *, waits: bool = False, give_back: GiveBack | None = None) -> pb.Reply:
        return self.session.call(command, waits=waits, give_back=give_back)

    def query(self, query: pb.Query) -> pb.Answer:
        return self.session.query(query)

    def submit(self, command: pb.Command, *, waits: bool = False, give_back: GiveBack | None = None) -> Call:
        return self.session.submit(command, waits=waits, give_back=give_back)

    def submit_query(self, query: pb.Query) -> Call:
        return self.session.submit_query(query)

    def read(self, reader: Callable[[Cursor], T]) -> T:
        """Reads one instant with several queries. Calls `reader` again if the cursor is lost, at most 100 times."""
        for _ in range(_READ_ATTEMPTS):
            with contextlib.suppress(CursorLostError), contextlib.closing(Cursor(self.session)) as cursor:
                return reader(cursor)
        raise CursorLostError(f"The connection failed during each of {_READ_ATTEMPTS} attempts to read.")

    def add_listener(self, listener: Callable[[SessionState], object]) -> None:
        """Reports changes of the state in this process. Each listener has a lane, so it may block or make calls."""
        self.keeper.listeners.append((listener, threads.Lane("holdfast-listener")))
        self.keeper.observe()

    def remove_listener(self, listener: Callable[[SessionState], object]) -> None:
        with contextlib.suppress(ValueError, StopIteration):
            self.keeper.listeners.remove(next(each for each in self.keeper.listeners.copy() if each[0] == listener))

    def close(self) -> None:
        """Sends the submitted requests, and ends the session and its thread. Blocks for at most 3 s."""
        threads.stop_if_inherited()
        self._notice_fork()
        self.keeper.close()
        self.stale.close()
        self.leftovers.close()


class Cursor:
    """The state at one revision, which the leader keeps."""

    def __init__(self, session: Session) -> None:
        answer = session.query(pb.Query(open_cursor=pb.OpenCursor()))
        self.revision: int = answer.revision
        self._session, self._id = session, answer.cursor.cursor

    def query(self, query: pb.Query) -> pb.Answer:
        own = pb.Query(cursor=self._id)
        own.MergeFrom(query)
        return self._session.query(own)

    def close(self) -> None:
        self._session.submit_query(pb.Query(cursor=self._id, close_cursor=pb.CloseCursor()))


def _in_child() -> None:
    for link in list(_links):
        if (parent := link.keeper).process == os.getpid():
            continue
        parent.session.leave_to_parent()
        parent.successor.leave_to_parent()
        link._begin_process(parent)
        if parent.close_by:
            link.close()


threads.after_fork(_in_child)
