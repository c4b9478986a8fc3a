# SPDX-License-Identifier: Apache-2.0
"""The client for asyncio. It has the objects of `holdfast.Client`, whose operations return coroutines here."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import threading
import weakref
from collections.abc import Callable, Coroutine
from concurrent.futures import Future
from typing import Any

from holdfast._api import plans
from holdfast._api.client import BaseClient
from holdfast._api.plans import Async, Plan, T
from holdfast._core.link import Link

__all__ = ["Async", "Client"]

_owners: weakref.WeakKeyDictionary[asyncio.Task[Any], int] = weakref.WeakKeyDictionary()


class _Runner(plans.Runner):
    """Runs plans in tasks. The owner is the task that calls an operation, even if `wait_for` runs it in another one."""

    blocks = False

    def __init__(self, link: Link) -> None:
        super().__init__(link)
        self._running = threading.local()

    def owner(self) -> int:
        if owner := getattr(self._running, "owner", 0):
            return owner
        with contextlib.suppress(RuntimeError):  # no loop runs
            if task := asyncio.current_task():
                return _owners.get(task) or _owners.setdefault(task, next(plans.OWNER_TAGS))
        return super().owner()

    def run(self, plan: Plan[T]) -> Coroutine[Any, Any, T]:
        return self._run(plan, self.owner())

    async def _run(self, plan: Plan[T], owner: int) -> T:
        resume: Callable[[Any], plans.Effect] = plan.send
        value: Any = None
        while True:
            self._running.owner = owner
            try:
                effect = resume(value)
            except StopIteration as end:
                result: T = end.value
                return result
            finally:
                self._running.owner = 0
            try:
                resume, value = plan.send, await self._perform(effect)
            except GeneratorExit:
                raise
            except BaseException as error:
                resume, value = plan.throw, error

    async def _perform(self, effect: plans.Effect) -> Any:
        if isinstance(effect, plans.Request):
            call = effect.submit(self.link)
            try:
                await _finished(call.add_done_callback)
            except BaseException:
                if effect.abandons:
                    call.abandon()
                raise
            return self.result(effect)
        if isinstance(effect, plans.Sleep):
            return await asyncio.sleep(effect.seconds)
        if isinstance(effect, plans.Callback):
            result = effect.function()
            return await result if inspect.isawaitable(result) else result
        # A thread of its own, because waiting watches would use up the loop's executor.
        future: Future[Any] = Future()
        threading.Thread(target=_complete, args=(future, effect.function), name="holdfast-aio", daemon=True).start()
        await _finished(future.add_done_callback)
        return future.result()


async def _finished(add_done_callback: Callable[[Callable[[Any], None]], None]) -> None:
    loop, done = asyncio.get_running_loop(), asyncio.Event()

    def wake(_: object) -> None:
        with contextlib.suppress(RuntimeError):  # the loop is closed
            loop.call_soon_threadsafe(done.set)

    add_done_callback(wake)
    await done.wait()


def _complete(future: Future[Any], function: Callable[[], Any]) -> None:
    try:
        future.set_result(function())
    except BaseException as error:
        future.set_exception(error)


class Client(BaseClient[Async]):
    """Client whose operations return coroutines. Use it with `async with`.

    Tasks own reentrant locks, in place of threads. A cancelled wait gives back the lock, permits or items that it gets
    nevertheless. Any other cancelled command may still take effect.
    """

    _runner = _Runner
