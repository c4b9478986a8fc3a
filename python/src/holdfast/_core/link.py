# SPDX-License-Identifier: Apache-2.0
"""The entry to this package: calls to a cluster, across failovers, lost sessions and forks."""

from __future__ import annotations

import contextlib
import os
import weakref
from collections.abc import Callable
from functools import partial
from typing import TypeVar

from holdfast._core import pb
from holdfast._core.call import OPEN, Call, GiveBack
from holdfast._core.keeper import Keeper
from holdfast._core.leftovers import Leftovers
from holdfast._core.session import Session, SessionState
from holdfast._core.settings import Settings
from holdfast._core.stale import StaleReads
from holdfast._core.wire import tls_context
from holdfast.errors import CursorLostError, SessionLostError

T = TypeVar("T")
_READ_ATTEMPTS = 100
_INHERITED = partial(SessionLostError, "This session and its grants belong to the parent process. Nothing was sent.")
_links: weakref.WeakSet[Link] = weakref.WeakSet()


class Link:
    """Opens a session at the first call, and another one after a loss or in a forked child. Thread-safe."""

    def __init__(self, settings: Settings) -> None:
        if settings.uses_tls:
            tls_context(settings)  # reports unusable files at once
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
        return self.keeper.session

    @property
    def cluster(self) -> str:
        return self.keeper.cluster

    @property
    def closed(self) -> bool:
        return self.keeper.close_by is not None

    @property
    def state(self) -> SessionState:
        return SessionState.CLOSED if self.closed else self.session.state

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
        return self.keeper.session.call(command, waits=waits, give_back=give_back)

    def query(self, query: pb.Query) -> pb.Answer:
        return self.keeper.session.query(query)

    def submit(self, command: pb.Command, *, waits: bool = False, give_back: GiveBack | None = None) -> Call:
        return self.keeper.session.submit(command, waits=waits, give_back=give_back)

    def submit_query(self, query: pb.Query) -> Call:
        return self.keeper.session.submit_query(query)

    def read(self, reader: Callable[[Cursor], T]) -> T:
        """Reads one instant with several queries. Calls `reader` again if the cursor is lost, at most 100 times."""
        for _ in range(_READ_ATTEMPTS):
            with contextlib.suppress(CursorLostError), contextlib.closing(Cursor(self.session)) as cursor:
                return reader(cursor)
        raise CursorLostError(f"The connection failed during each of {_READ_ATTEMPTS} attempts to read.")

    def add_listener(self, listener: Callable[[SessionState], object]) -> None:
        """Reports changes of the state in this process. The listener runs on the session thread, and must not block."""
        self.keeper.listeners.append(listener)

    def remove_listener(self, listener: Callable[[SessionState], object]) -> None:
        with contextlib.suppress(ValueError):
            self.keeper.listeners.remove(listener)

    def close(self) -> None:
        """Sends the submitted requests, and ends the session and its thread. Blocks for at most 3 s."""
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
        parent = link.keeper
        parent.session.inbox.clear()
        parent.session.inherited, parent.session.failure = True, _INHERITED
        link._begin_process(parent)
        if parent.close_by:
            link.close()


os.register_at_fork(after_in_child=_in_child)
