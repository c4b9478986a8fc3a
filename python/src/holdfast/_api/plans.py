# SPDX-License-Identifier: Apache-2.0
"""Lets one implementation of an operation serve threads, asyncio and transactions.

An operation is a generator, its *plan*. It yields effects, such as requests, and receives their results or exceptions.
A runner performs the effects, so a plan itself never blocks.
"""

from __future__ import annotations

import functools
import inspect
import itertools
import math
import time
from collections.abc import Callable, Coroutine, Generator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Concatenate, Generic, ParamSpec, Protocol, TypeVar, cast, overload

from holdfast._core import pb, threads
from holdfast._core.call import Call, GiveBack
from holdfast._core.link import Cursor, Link
from holdfast._core.session import Session

if TYPE_CHECKING:
    import typing_extensions

    from holdfast._api.context import Context


class Blocking:
    """Type argument of the objects of `holdfast.Client`. It is the default."""


class Async:
    """Type argument of the objects of `holdfast.aio.Client`, as in `holdfast.Dict[Async]`."""


if TYPE_CHECKING:
    M = typing_extensions.TypeVar("M", default=Blocking)
else:
    M = TypeVar("M")
T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)
P = ParamSpec("P")

OWNER_TAGS = itertools.count(1)  # the ids of threads repeat
PAGE = 10_000
_MAX_NANOS = (1 << 63) - 1
_CANNOT_AWAIT = "A blocking client cannot await a function. Pass a plain one, or use holdfast.aio.Client."


@dataclass
class Request:
    """Sends a command or query, in `session` if that is set. If a plan yields it again, the runner only waits."""

    message: Any
    waits: bool = False
    give_back: GiveBack | None = None
    """Runs if the command succeeds after its caller was interrupted."""
    session: Session | None = None
    abandons: bool = True
    """False if the plan itself handles an interrupt."""
    sent: Call | None = None
    discards: bool = False
    """True if the plan ignores the reply. A transaction then omits it, because its results have a limit."""

    def submit(self, link: Link, blocks: bool = False) -> Call:
        if self.sent is None:
            session = self.session or link.session
            if isinstance(self.message, pb.Query):
                self.sent = session.ask(self.message) if blocks else session.submit_query(self.message)
            elif blocks and self.abandons:
                self.sent = session.send(self.message, waits=self.waits, give_back=self.give_back)
            else:
                self.sent = session.submit(self.message, waits=self.waits, give_back=self.give_back)
        return self.sent

    @property
    def call(self) -> Call:
        assert self.sent is not None
        return self.sent


@dataclass
class Sleep:
    seconds: float


@dataclass
class Callback:
    """Calls a function of the program. With asyncio, it may be a coroutine function."""

    function: Callable[[], Any]


@dataclass
class Block:
    """Calls a function of the client that blocks."""

    function: Callable[[], Any]


Effect = Request | Sleep | Callback | Block
Plan = Generator[Effect, Any, T]
Invoker = Callable[[Callable[[], object]], BaseException | None]
"""Runs a function of the program for a thread of the client. It blocks, and returns the exception, if any."""


class Runner:
    """Runs plans in the calling thread."""

    blocks = True

    def __init__(self, link: Link) -> None:
        self.link = link
        self.observers: list[Callable[[pb.Command, pb.Reply], object]] = []
        """Each gets a completed command and its reply, before the caller does."""

    def result(self, request: Request) -> Any:
        result = request.call.result()
        if self.observers and isinstance(request.message, pb.Command):
            for observer in self.observers.copy():
                observer(request.message, result)
        return result

    def owner(self) -> int:
        """Returns the tag that identifies the caller as the owner of locks."""
        own = threads.own()
        return int(own.get("owner") or own.setdefault("owner", next(OWNER_TAGS)))

    def invoker(self, listener: Callable[..., object]) -> Invoker:
        """Returns the way to call a listener. Raises TypeError if there is none."""
        if inspect.iscoroutinefunction(listener):
            raise TypeError(_CANNOT_AWAIT)
        return self._invoke

    def _invoke(self, function: Callable[[], object]) -> BaseException | None:
        threads.own().pop("owner", None)  # each call is a new owner, so it cannot reenter a hold of an earlier one
        try:
            self._block(Callback(function))
        except BaseException as error:
            return error
        return None

    def run(self, plan: Plan[Any]) -> Any:
        resume: Callable[[Any], Effect] = plan.send
        value: Any = None
        while True:
            try:
                effect = resume(value)
            except StopIteration as end:
                return end.value
            finally:
                value = None  # an exception would form a cycle with this frame
            try:
                resume, value = plan.send, self._block(effect)
            except BaseException as error:
                resume, value = plan.throw, error

    def _block(self, effect: Effect) -> Any:
        if isinstance(effect, Request):
            call = effect.submit(self.link, blocks=True)
            if not effect.abandons:
                call.wait()
            return self.result(effect)
        if isinstance(effect, Sleep):
            return time.sleep(effect.seconds)
        result = effect.function()
        if isinstance(result, Coroutine):
            result.close()
            raise TypeError(_CANNOT_AWAIT)
        return result


class Bound(Generic[M]):
    """Base of all classes with operations."""

    _context: Context

    def _require_blocking(self) -> None:
        if not self._context.runner.blocks:
            raise TypeError("This would block the event loop. Await a method, or use `async with` or `async for`.")

    def _require_async(self) -> None:
        if self._context.runner.blocks:
            raise TypeError("This object belongs to a blocking client. Open it with holdfast.aio.Client.")

    def __reduce__(self) -> str:
        raise TypeError(
            f"A {type(self).__name__} belongs to its client. Pass a name, and open it in the other process."
        )


class Scoped(Bound[M]):
    """Base of the classes that `with` and `async with` close."""

    def _exit(self, failed: bool) -> Plan[None]:
        raise NotImplementedError

    def __enter__(self) -> typing_extensions.Self:
        self._require_blocking()
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        self._context.runner.run(self._exit(kind is not None))

    async def __aenter__(self) -> typing_extensions.Self:
        self._require_async()
        return self

    async def __aexit__(self, kind: object, *_: object) -> None:
        await self._context.runner.run(self._exit(kind is not None))


class Acquirable(Bound[M], Generic[T, M]):
    """Base of the classes that `with` and `async with` acquire and release."""

    def _enter(self) -> Plan[T]:
        raise NotImplementedError

    def _exit(self) -> Plan[None]:
        raise NotImplementedError

    def __enter__(self) -> T:
        self._require_blocking()
        return cast(T, self._context.runner.run(self._enter()))

    def __exit__(self, *_: object) -> None:
        self._context.runner.run(self._exit())

    async def __aenter__(self) -> T:
        self._require_async()
        return cast(T, await self._context.runner.run(self._enter()))

    async def __aexit__(self, *_: object) -> None:
        await self._context.runner.run(self._exit())


class Operation(Protocol[P, T_co]):
    """Type of a method that returns its result or a coroutine, depending on the client."""

    @overload
    def __get__(self, target: Bound[Blocking], owner: object, /) -> Callable[P, T_co]: ...
    @overload
    def __get__(self, target: Bound[Async], owner: object, /) -> Callable[P, Coroutine[Any, Any, T_co]]: ...


def operation(plan: Callable[Concatenate[Any, P], Plan[T]]) -> Operation[P, T]:
    """Turns a plan into a method."""

    @functools.wraps(plan)
    def method(self: Bound[Any], /, *args: P.args, **kwargs: P.kwargs) -> Any:
        return self._context.runner.run(plan(self, *args, **kwargs))

    return cast("Operation[P, T]", method)


def read_pages(link: Link, query: pb.Query, advance: Callable[[Any, Any], object]) -> Plan[list[pb.Answer]]:
    """Reads all pages of one instant. `advance(query, answer)` prepares the next query, or returns a false value."""
    start = query.SerializeToString()

    def read(cursor: Cursor) -> list[pb.Answer]:
        page = pb.Query.FromString(start)
        answers = [cursor.query(page)]
        while advance(page, answers[-1]):
            answers.append(cursor.query(page))
        return answers

    first = yield Request(query)
    return (yield Block(lambda: link.read(read))) if advance(query, first) else [first]


def after(page: Any, position: object) -> object:
    """Lets a query continue after a position, which is false at the end."""
    page.after = position
    return position


def timeout_nanos(seconds: float | None, block: bool = True) -> int | None:
    """Converts a timeout. None waits without a limit, and zero or less does not wait."""
    if not block:
        return 0
    if seconds is None:
        return None
    if math.isnan(seconds):
        raise ValueError("The time is NaN. Pass a number of seconds.")
    return math.ceil(min(max(seconds, 0) * 1_000_000_000, _MAX_NANOS))


def nanos(name: str, seconds: float | None, *, zero: bool = False) -> int | None:
    """Converts a duration that must be positive, or may be `zero`."""
    if seconds is None:
        return None
    if not (seconds > 0 or (zero and seconds == 0)):
        raise ValueError(f"{name} is {seconds}. Pass a positive number of seconds.")
    return max(round(min(seconds * 1_000_000_000, _MAX_NANOS)), int(seconds > 0))
