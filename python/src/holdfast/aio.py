# SPDX-License-Identifier: Apache-2.0
"""The client for asyncio. It has the objects of `holdfast.Client`, whose operations return coroutines here."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import inspect
import threading
import weakref
from collections.abc import Callable, Coroutine
from concurrent import futures
from concurrent.futures import Future
from typing import Any

from holdfast._api import plans
from holdfast._api.client import BaseClient
from holdfast._api.plans import Async, Plan, T
from holdfast._core import threads
from holdfast._core.link import Link
from holdfast.errors import ClientClosedError

__all__ = ["Async", "Client"]

_owners: weakref.WeakKeyDictionary[asyncio.Task[Any], int] = weakref.WeakKeyDictionary()
_LOOP_CHECK_SECONDS = 0.5


class _Runner(plans.Runner):
    """Runs plans in tasks. The owner is the task that calls an operation, even if `wait_for` runs it in another one."""

    blocks = False

    def __init__(self, link: Link) -> None:
        super().__init__(link)
        self._running = threading.local()
        self._callers: dict[int, int] = {}
        """For each task that runs a Callback, the caller of that operation. It owns the steps that the task creates."""

    def owner(self) -> int:
        if owner := getattr(self._running, "owner", 0):
            return owner
        own = self._task_owner()
        return self._callers.get(own, own)

    def _task_owner(self) -> int:
        with contextlib.suppress(RuntimeError):  # no loop runs
            if task := asyncio.current_task():
                return _owners.get(task) or _owners.setdefault(task, next(plans.OWNER_TAGS))
        return super().owner()

    def run(self, plan: Plan[T]) -> Coroutine[Any, Any, T]:
        return self._run(plan, self._task_owner())

    def invoker(self, listener: Callable[..., object]) -> plans.Invoker:
        try:
            return functools.partial(_invoke_in, asyncio.get_running_loop())
        except RuntimeError:
            raise RuntimeError("A listener runs in the event loop that adds it. Add it from a coroutine.") from None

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
                resume, value = plan.send, await self._perform(effect, owner)
            except GeneratorExit:
                raise
            except BaseException as error:
                resume, value = plan.throw, error

    async def _perform(self, effect: plans.Effect, owner: int) -> Any:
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
            if (own := self._task_owner()) == owner or own in self._callers:
                return await _call(effect.function)
            self._callers[own] = owner
            try:
                return await _call(effect.function)
            finally:
                del self._callers[own]
        # A thread of its own, because waiting watches would use up the loop's executor.
        future: Future[Any] = Future()
        threads.start("holdfast-aio", functools.partial(_complete, future, effect.function))
        await _finished(future.add_done_callback)
        return future.result()


async def _call(function: Callable[[], Any]) -> Any:
    result = function()
    return await result if inspect.isawaitable(result) else result


def _invoke_in(loop: asyncio.AbstractEventLoop, function: Callable[[], object]) -> BaseException | None:
    """Runs a listener in a task of its own, which is a new owner of locks."""
    done: Future[asyncio.Task[Any]] = Future()
    tasks = []  # the loop has only a weak reference

    def start() -> None:
        tasks.append(loop.create_task(_call(function)))
        tasks[0].add_done_callback(done.set_result)

    with contextlib.suppress(RuntimeError):  # the loop is closed
        loop.call_soon_threadsafe(start)
    while not futures.wait([done], _LOOP_CHECK_SECONDS).done:
        if loop.is_closed():
            raise ClientClosedError("The event loop of the listener is closed.")
    return asyncio.CancelledError() if tasks[0].cancelled() else tasks[0].exception()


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
