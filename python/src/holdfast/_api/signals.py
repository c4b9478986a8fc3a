# SPDX-License-Identifier: Apache-2.0
"""Events, latches and barriers."""

from __future__ import annotations

import operator
from collections.abc import Callable

from holdfast._api.objects import SharedObject
from holdfast._api.plans import Callback, M, Plan, Request, operation, timeout_nanos
from holdfast._api.steps import step_operation
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import BrokenBarrierError


class _Signal(SharedObject[M]):
    @operation
    def wait(self, timeout: float | None = None) -> Plan[bool]:
        """Waits until the flag is set or the count is zero. Returns False after the timeout."""
        wait = {"timeout_nanos": timeout_nanos(timeout), "owner_tag": self._context.runner.owner()}
        return not (yield Request(self._command(wait=wait), waits=True)).HasField("timed_out")


class Event(_Signal[M]):
    """Flag with the methods of `threading.Event`."""

    _field = "event"

    @step_operation
    def set(self) -> Plan[None]:
        """Sets the flag. All current waits succeed, even if it is cleared at once."""
        yield self._send(set={})

    @step_operation
    def clear(self) -> Plan[None]:
        yield self._send(clear={})

    @step_operation
    def is_set(self) -> Plan[bool]:
        return bool((yield self._ask(is_set={})).event.set)


class Latch(_Signal[M]):
    """Count that clients decrease, and wait to become zero."""

    _field = "latch"

    @step_operation
    def count_down(self) -> Plan[None]:
        """Decreases the count, unless it is zero."""
        yield self._send(count_down={})

    @step_operation
    def try_set_count(self, count: int) -> Plan[bool]:
        """Sets the count if it is zero. Returns whether it was."""
        return bool((yield self._send(try_set_count={"count": operator.index(count)})).decided)

    @step_operation
    def count(self) -> Plan[int]:
        return int((yield self._ask(get_count={})).latch.count)


class Barrier(SharedObject[M]):
    """Barrier like `threading.Barrier`. It breaks if a waiting party times out, is interrupted or loses its session."""

    _field = "barrier"
    _action: Callable[[], object] | None = None

    @property
    def parties(self) -> int:
        return int(self._parameters.barrier.parties)

    @operation
    def wait(self, timeout: float | None = None) -> Plan[int]:
        """Waits for all parties. Returns the position in the order of arrival, from 0. Raises BrokenBarrierError."""
        owner, action = self._context.runner.owner(), self._action
        wait = {"timeout_nanos": timeout_nanos(timeout), "owner_tag": owner, "has_action": action is not None}
        request = Request(self._command(wait=wait), True, self._fail_action)
        reply = yield request
        if reply.HasField("timed_out"):
            raise BrokenBarrierError(f"Not all parties of {self!r} arrived within the timeout.")
        if action is not None and reply.barrier.HasField("run_action"):
            try:
                yield Callback(action)
            except BaseException:
                self._fail_action(reply, request.call.session)
                raise
            reply = yield Request(self._action_done(reply, False), session=request.call.session)
        return int(reply.barrier.passed.arrival)

    def _fail_action(self, reply: pb.Reply, session: Session) -> None:
        if reply.barrier.HasField("run_action"):
            session.submit(self._action_done(reply, True))

    def _action_done(self, reply: pb.Reply, failed: bool) -> pb.Command:
        done = {"round": reply.barrier.run_action.round, "failed": failed}
        return pb.Command(barrier={"object": self.id, "action_done": done})

    @operation
    def reset(self) -> Plan[None]:
        """Ends all waits with BrokenBarrierError, and repairs the barrier."""
        yield self._send(reset={})

    @operation
    def abort(self) -> Plan[None]:
        """Breaks the barrier until a reset."""
        yield self._send(abort={})

    @operation
    def is_broken(self) -> Plan[bool]:
        return bool((yield from self._inspect()).barrier.broken)

    @operation
    def waiting(self) -> Plan[int]:
        """Returns the number of parties that wait."""
        return int((yield from self._inspect()).barrier.waiters.total)
