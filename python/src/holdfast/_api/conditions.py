# SPDX-License-Identifier: Apache-2.0
"""Condition variables."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from holdfast._api.holds import Hold
from holdfast._api.locks import Lock
from holdfast._api.objects import SharedObject
from holdfast._api.plans import Acquirable, Callback, M, Plan, Request, operation, timeout_nanos
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import HoldfastError, ObjectDeletedError, WaitCancelledError

_NOTIFIED_AT_ONCE = 1_000


class Condition(SharedObject[M], Acquirable[Hold[M], M]):
    """Condition of `lock`, which `with` acquires. Each operation raises NotHeldError or LockLostError without it."""

    _field = "condition"
    lock: Lock[M]

    @operation
    def wait(self, timeout: float | None = None) -> Plan[bool]:
        """Releases the lock, waits, and acquires it with a new token. Returns whether it was notified.

        An interrupted or cancelled wait also acquires the lock first. A second interrupt gives the lock up.
        """
        return self._wait(timeout)

    @operation
    def wait_for(self, predicate: Callable[[], Any], timeout: float | None = None) -> Plan[Any]:
        """Waits until the predicate is true or the timeout has passed. Returns its last result."""
        start, notified = time.monotonic(), True
        while not (result := (yield Callback(predicate))) and notified:
            notified = yield from self._wait(None if timeout is None else timeout - (time.monotonic() - start))
        return result

    @operation
    def notify(self, n: int = 1) -> Plan[int]:
        """Wakes the `n` oldest waiters. Returns their number."""
        total = 0
        while True:
            count = yield from self._notify(count=n - total)
            total += count
            if count < _NOTIFIED_AT_ONCE or total == n:
                return total

    @operation
    def notify_all(self) -> Plan[int]:
        """Wakes all waiters. Returns their number."""
        return self._notify(all=True)

    def _notify(self, **fields: Any) -> Plan[int]:
        hold = self.lock._current()
        reply = yield from hold._while_held(self._send(token=hold.token, owner_tag=hold._owner, notify=fields))
        return int(reply.condition.notified.count)

    def _wait(self, timeout: float | None) -> Plan[bool]:
        hold = self.lock._current()

        def give_back(reply: pb.Reply, session: Session) -> None:
            woken = reply.condition.woken
            self._pass_on(woken, hold, session)
            for _ in range(woken.hold_count):
                session.submit(self.lock._unguarded("release", token=woken.token, owner_tag=hold._owner))

        command = self._command(token=hold.token, owner_tag=hold._owner, wait={"timeout_nanos": timeout_nanos(timeout)})
        request = Request(command, True, give_back, abandons=False)
        try:
            woken = (yield from hold._while_held(request)).condition.woken
        except HoldfastError as error:
            if isinstance(error, ObjectDeletedError) or (error.code and error.refusal.waited):
                hold._lose()
            raise
        except GeneratorExit:
            request.call.abandon()
            raise
        except BaseException:
            if request.sent:
                yield from self._cancel(request, hold)
            raise
        hold._granted(request.call, woken)
        return bool(woken.how == pb.ConditionWoken.NOTIFIED)

    def _cancel(self, request: Request, hold: Hold[M]) -> Plan[None]:
        request.call.cancel()
        request.abandons = True
        try:
            woken = (yield request).condition.woken
        except WaitCancelledError:
            pass  # the wait was never sent
        except HoldfastError:
            hold._lose()
        except BaseException:
            for each in hold._same_grant():
                each._forget()
            raise
        else:
            hold._granted(request.call, woken)
            self._pass_on(woken, hold, request.call.session)

    def _pass_on(self, woken: pb.ConditionWoken, hold: Hold[M], session: Session) -> None:
        """Gives the notification of an interrupted waiter to the next one."""
        if woken.how == pb.ConditionWoken.NOTIFIED:
            notify = {"object": self.id, "token": woken.token, "owner_tag": hold._owner, "notify": {"count": 1}}
            session.submit(pb.Command(condition=notify))

    def _enter(self) -> Plan[Hold[M]]:
        return self.lock._enter()

    def _exit(self) -> Plan[None]:
        return self.lock._exit()
