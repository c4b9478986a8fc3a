# SPDX-License-Identifier: Apache-2.0
"""A request and its result."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from holdfast._core import pb, threads
from holdfast._core.logs import log as log
from holdfast.errors import ClientClosedError, ServerFaultError, error_for

if TYPE_CHECKING:
    from holdfast._core.session import Session

GiveBack = Callable[[Any, "Session"], object]
Failure = Callable[[], Exception]
COMMAND, WAIT, QUERY, CURSOR_QUERY, OPEN = range(5)
_DECISION_SECONDS = 1.0
_STEP_SECONDS = 0.1 if sys.platform == "win32" else 3600.0  # on Windows, Ctrl-C does not end the wait for a lock


class Call:
    """The future of a request. Thread-safe without a mutex, which a signal handler or finalizer could find locked."""

    number = 0
    """Sequence or query id; 0 until the request is sent."""
    sent_on: object = None
    """The stream to which the caller itself has written this query."""
    withdrawn = False
    """True if `cancel` has ended the call before it was sent."""
    given_up: Failure | None = None
    """Error of a command that is sent without its operation, unless the cluster has received it whole."""
    in_window = False
    queued_at = 0.0
    _done = False
    _gate: threading.Lock | None = None  # the first waiter adds it, and then checks `_done`
    _result: Any = None
    _failure: Failure | None = None

    def __init__(self, session: Session, sort: int, body: bytes, give_back: GiveBack | None = None) -> None:
        self.session = session
        self.sort = sort
        self.body = body
        self.started = time.monotonic()
        self._give_back = {0: give_back} if give_back else {}  # `pop` is atomic
        self._callbacks: list[Callable[[Call], object]] = []

    def done(self) -> bool:
        return self._done

    def wait(self, timeout: float | None = None) -> bool:
        """Blocks for at most `timeout` seconds, and returns whether the call is done."""
        if self._done:
            return True
        if self.session.inherited:
            self._failure, self._done = self.session.failure, True
        elif self.session.thread == threading.get_ident():
            raise RuntimeError("A callback or finalizer on the session thread must not wait for the cluster.")
        elif sys.is_finalizing():
            raise ClientClosedError("The interpreter is shutting down, so the call cannot be sent.")
        elif threads.green() and self.session.native_thread != threading.get_native_id():
            threads.wait_until(self.done, timeout)
        else:
            left = float("inf") if timeout is None else timeout
            (closed := threading.Lock()).acquire()
            gate = vars(self).setdefault("_gate", closed)
            while left > 0 and not self._done:
                if gate.acquire(True, min(left, _STEP_SECONDS)):
                    gate.release()
                left -= _STEP_SECONDS
            threads.stop_if_inherited()
        return self._done

    def result(self) -> Any:
        """Blocks, and returns the Reply or Answer, or raises the refusal. An interrupt abandons the call."""
        try:
            self.wait()
        except BaseException:
            self.interrupt()
            raise
        if self._failure:
            raise self._failure()
        result = self._result
        if self.sort <= WAIT and result.HasField("done"):
            return result.done
        if result.HasField("refused"):
            if self.given_up and result.refused.code == pb.UNSUPPORTED:
                raise self.given_up()
            raise error_for(result.refused)
        if self.sort > WAIT:
            return result
        raise ServerFaultError("This client does not support the outcome. Use one of the cluster's version.")

    def add_done_callback(self, callback: Callable[[Call], object]) -> None:
        """Runs a function that does not block: on the session thread, or now if the call is done."""
        self._callbacks.append(callback)
        if self._done:
            self._run_callbacks()

    def cancel(self) -> None:
        """Withdraws the request, or asks the cluster to end its wait. The result shows whether it took effect."""
        if not self._done:
            self.session.post(self, cancels=True)

    def abandon(self) -> None:
        """Cancels a wait, and gives back what it gets nevertheless. Other commands, such as releases, go on."""
        if self._give_back:
            self.add_done_callback(Call._undo)
        if self.sort != COMMAND:
            self.cancel()

    def interrupt(self) -> None:
        """Abandons the call, and waits briefly for its end, so that the caller's next command follows the undoing."""
        self.abandon()
        if self.sort == WAIT or self._give_back:
            self.wait(_DECISION_SECONDS)

    def _undo(self) -> None:
        give_back, outcome = self._give_back.pop(0, None), self._result
        if give_back and outcome is not None and outcome.HasField("done") and not outcome.done.HasField("timed_out"):
            give_back(outcome.done, self.session)

    def settle(self, result: pb.Outcome | pb.Answer) -> None:
        """Ends a call that only its creator has, and for which nobody waits."""
        self._result = result
        self._done = True

    def retire(self) -> None:
        """Keeps the session thread from dropping the last reference to a function of this call."""
        self.session.spent += (*self._give_back.copy().values(), *self._callbacks)

    def finish(self, result: pb.Outcome | pb.Answer = None, failure: Failure | None = None) -> None:
        """Ends the call. Only the thread that has removed it from a queue of the session may do this."""
        if not self._done:
            self._result, self._failure, self.body = result, failure, b""
            self._done = True
            if self._callbacks or self._give_back:
                if self.session.thread == threading.get_ident() and not self.session.inherited:
                    self.retire()
                self._run_callbacks()
            if self._gate:
                self._gate.release()

    def _run_callbacks(self) -> None:
        while True:
            try:
                callback = self._callbacks.pop(0)
            except IndexError:
                return
            try:
                callback(self)
            except Exception:
                log.exception("callback failed callback=%r", callback)
