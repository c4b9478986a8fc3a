# SPDX-License-Identifier: Apache-2.0
"""The rule of watches, caches, candidacies, observers and registrations: resume after a cause that passes, or end."""

from __future__ import annotations

import contextlib
import copy
import functools
import random
import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Literal

from holdfast import errors
from holdfast._api.callbacks import Listener
from holdfast._api.plans import Effect, M, Plan, Request, Runner, Scoped
from holdfast._core import threads
from holdfast._core.call import log
from holdfast._core.keeper import CLOSED
from holdfast._core.session import SessionState

if TYPE_CHECKING:
    from holdfast._api.context import Context

TICK_SECONDS = 0.1
"""Longest time for which a thread of the client waits before it checks whether its work has ended."""
CACHE_BOUND = "max_bytes"
_FIRST_PAUSE, _MAX_PAUSE = 0.1, 5.0
_PASSING = (
    errors.SessionLostError,
    errors.ClusterUnavailableError,
    errors.ServerFaultError,
    errors.ResourceExhaustedError,
    errors.CompactedError,
    errors.CursorLostError,
    errors.EntryLostError,
    errors.PermissionDeniedError,
)
_jitter = random.SystemRandom()  # leaves the program's seeded generator alone


class Lifecycle:
    """State of one long-lived object. It has no mutex, so a signal handler or a forked child can end it.

    Unless it `follows_forks`, it has ended in a forked child.
    """

    def __init__(self, context: Context, subject: str, follows_forks: bool = False) -> None:
        self.link, self._subject = context.link, subject
        self.obstacle: BaseException | None = None
        """Failure of the last attempt, until one succeeds."""
        self._keeper = None if follows_forks else context.link.keeper
        self._ends: list[list[BaseException]] = []  # the first one counts; it is empty after `close`
        self._listeners: list[Listener] = []
        self._pause = self._due = 0.0
        self._failed_in = 0
        context.track(self)

    @property
    def inherited(self) -> bool:
        return self._keeper not in (None, self.link.keeper)

    @property
    def ended(self) -> bool:
        if self.inherited:
            return True
        if self.link.closed:
            self.end(CLOSED())
        return bool(self._ends)

    @property
    def cause(self) -> BaseException | None:
        if self.inherited:
            return errors.SessionLostError(f"The {self._subject} belongs to the parent process.")
        if self.ended:
            return next(iter(self._ends[0]), None)
        if self.obstacle is None and (state := self.link.state) is not SessionState.CONNECTED:
            return errors.ClusterUnavailableError(f"The session of the client is {state.value}.")
        return self.obstacle

    @property
    def due(self) -> bool:
        """Whether the pause after a failure is over. A new session shortens it."""
        return time.monotonic() >= self._due or self.link.session.id not in (0, self._failed_in)

    def require_running(self) -> None:
        if self.ended:
            raise copy.copy(self.cause) or ValueError(f"The {self._subject} is closed.")

    def succeeded(self) -> None:
        if self.obstacle is not None:
            log.info("resumed subject=%r", self._subject)
            self.obstacle, self._pause, self._due = None, 0, 0

    def stalled(self, error: Exception) -> None:
        """Records the failure of a stream that retries by itself."""
        if self.obstacle is None:
            self.obstacle = error
            log.warning("interrupted, retrying subject=%r reason=%s", self._subject, error)

    def failed(self, error: BaseException) -> None:
        """Schedules the next attempt if the cause can pass, and ends otherwise."""
        if self.ended or not self._can_pass(error):
            return self.end(error)
        earlier, self.obstacle, self._failed_in = self.obstacle, error, self.link.session.id
        self._pause = min(_MAX_PAUSE, 2 * self._pause or _FIRST_PAUSE)
        self._due = time.monotonic() + self._pause * _jitter.uniform(0.5, 1)
        if type(earlier) is not type(error):
            log.warning("interrupted, retrying subject=%r reason=%s", self._subject, error)

    def _can_pass(self, error: BaseException) -> bool:
        if isinstance(error, errors.AuthenticationError):
            return self.link.settings.token is None  # an expired or revoked token never becomes valid again
        return isinstance(error, _PASSING) and error.bound != CACHE_BOUND

    def end(self, failure: BaseException | None = None) -> None:
        """Ends for good. Only the first call counts. Without a failure, the program has closed the object."""
        if self._ends or self.inherited:
            return
        self._ends.append(own := [] if failure is None else [failure])
        if own and own is self._ends[0]:
            self._notify()
            if not isinstance(failure, errors.ClientClosedError):
                log.warning("ended subject=%r reason=%s", self._subject, failure)

    def add_listener(self, listener: Listener) -> None:
        self._listeners.append(listener)
        if self.ended and not self.inherited:
            self._notify()

    def _notify(self) -> None:
        def report(listener: Listener) -> None:
            with contextlib.suppress(errors.ClientClosedError):
                listener(*self._ends[0])

        with contextlib.suppress(IndexError, RuntimeError):  # no listener is left, or the interpreter shuts down
            while self._ends[0]:
                threads.start("holdfast-listener", functools.partial(report, self._listeners.pop(0)))

    def repeat(self, attempt: Callable[[], object]) -> None:
        """Calls a function in this thread until the end. The function calls `succeeded` when it has resumed."""
        while not self.ended:
            try:
                if self.due:
                    attempt()
                else:
                    threads.sleep(TICK_SECONDS)
            except Exception as error:
                self.failed(error)

    def run(self, plan: Plan[Any]) -> Any:
        """Runs a plan in this thread, also for an asyncio client. The end interrupts it."""
        return _UntilEnd(self).run(plan)


class _UntilEnd(Runner):
    def __init__(self, lifecycle: Lifecycle) -> None:
        super().__init__(lifecycle.link)
        self._lifecycle = lifecycle

    def _block(self, effect: Effect) -> Any:
        if not isinstance(effect, Request):
            self._lifecycle.require_running()
            return super()._block(effect)
        call = effect.submit(self.link)
        while not call.wait(TICK_SECONDS):
            if self._lifecycle.ended:
                call.interrupt()
                self._lifecycle.require_running()
        return self.result(effect)


class LongLived(Scoped[M]):
    """Base of the objects that resume by themselves when the cause of a failure has passed, and end if it cannot."""

    _lifecycle: Lifecycle

    def _current_lifecycle(self) -> Lifecycle:
        return self._lifecycle

    @property
    def state(self) -> Literal["active", "resuming", "ended"]:
        """Whether the object works, waits for its `cause` to pass, or has ended for good."""
        lifecycle = self._current_lifecycle()
        cause = lifecycle.cause
        return "ended" if lifecycle.ended else "active" if cause is None else "resuming"

    @property
    def cause(self) -> BaseException | None:
        """Why the object resumes or has ended. None while it is active, and after its own `close`."""
        return self._current_lifecycle().cause

    def on_failure(self, listener: Callable[[BaseException], object]) -> None:
        """Calls the listener once with the cause of any end other than `close`, also if that end has passed."""
        self._current_lifecycle().add_listener(Listener(self._context.runner, listener))
