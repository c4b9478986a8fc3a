# SPDX-License-Identifier: Apache-2.0
"""Runs the operations of `holdfast.Client` for a manager, whose programs know nothing of sessions."""

from __future__ import annotations

import threading
from typing import Any

from holdfast._api import plans
from holdfast._api.holds import Hold
from holdfast._api.plans import Effect, Request
from holdfast._core import pb
from holdfast._core.link import Link
from holdfast._core.loan import Loan
from holdfast._core.session import Session
from holdfast.errors import LockLostError, SessionLostError
from holdfast.managers._pipeline import Pipeline


class Runner(plans.Runner):
    """Fences the holders of locks, and repeats a request that the end of its session has undone."""

    def __init__(self, link: Link) -> None:
        super().__init__(link)
        self.reset()

    def reset(self) -> None:
        """Forgets everything that belongs to the parent process."""
        self.holds: list[Hold[Any]] = []
        """The holds that end with their sessions."""
        self.pipeline = Pipeline(self.link)
        self._loan: Loan | None = None  # an outdated one refuses each write

    def owner(self) -> int:
        return threading.get_ident()

    def fence(self) -> Session | None:
        """Returns the session of the caller's locks. A holder stays with it, and so changes nothing after its loss."""
        thread = threading.get_ident()
        return next((hold._session for hold in self.holds[:] if hold._owner == thread and not hold._released), None)

    def send(self, message: pb.Command | pb.Query) -> tuple[Any, Session]:
        """Runs a request for which the client has no operation. Returns its result and its session."""
        request = Request(message, waits=message.HasField("list"))  # it may be parked behind a large command
        return self._block(request), request.call.session

    def write(self, command: bytes, waits: bool = False) -> None:
        """Runs a command of `holdfast._api.writes`. None of them is repeated in another session."""
        if self.holds:
            self._block(Request(pb.Command.FromString(command), waits))
        elif (loan := self._loan) is None or not loan.write(command, waits):
            self.link.session.send_bytes(command, waits).result()
            self._loan = self.link.keeper.loan

    def _block(self, effect: Effect) -> Any:
        if not isinstance(effect, Request) or effect.session or effect.sent:
            return super()._block(effect)
        if self.holds and isinstance(effect.message, pb.Command) and not effect.message.lock.HasField("release"):
            effect.session = self.fence()
        try:
            return super()._block(effect)
        except SessionLostError as error:
            if effect.session:
                raise LockLostError("The session has ended, so this thread has lost its lock. Release it.") from error
            if not _repeats(effect.message):
                raise
        effect.sent = None
        return super()._block(effect)


def _repeats(message: pb.Command | pb.Query) -> bool:
    if isinstance(message, pb.Query) or message.HasField("create"):
        return True
    waits = ("lock", "acquire"), ("semaphore", "acquire"), ("event", "wait"), ("queue", "get"), ("queue", "join")
    return any(getattr(message, kind).HasField(verb) for kind, verb in waits)
