# SPDX-License-Identifier: Apache-2.0
"""Operations as values: the steps and conditions of transactions."""

from __future__ import annotations

import functools
from collections.abc import Callable, Coroutine
from dataclasses import dataclass
from typing import Any, Concatenate, Generic, TypeVar, overload

from holdfast._api.context import Context
from holdfast._api.plans import Async, Block, Blocking, Bound, P, Plan, Request, T
from holdfast._core import pb
from holdfast._core.call import Call

R = TypeVar("R")
S = TypeVar("S")


@dataclass(frozen=True)
class Stale(Generic[T]):
    """Result of a stale read. `age` is an upper bound on its staleness, in seconds."""

    value: T
    age: float


@dataclass(frozen=True)
class Precondition:
    """Condition of a transaction. The methods of a `Step` create it."""

    _context: Context
    _message: pb.Comparison

    def __bool__(self) -> bool:
        """Refuses `a and b`, which would drop a condition."""
        raise TypeError("Only a transaction evaluates a condition. List each one in `when`, without `and` or `or`.")


class Step(Generic[T]):
    """Call that a transaction makes later, such as `stock.put.step("tea", 3)`. Each step takes effect at most once.

    A step that only reads can be used again, and creates conditions. They compare encoded values, so 1 differs from
    1.0. The conditions about order need numbers, and are false for an absent key.
    """

    def __init__(self, target: Bound[Any], start: Callable[[], Plan[T]], of_revision: bool = False) -> None:
        self._target, self._start, self._of_revision = target, start, of_revision
        self._plan, self._request = self._begin()
        self._reads = isinstance(self._request.message, pb.Query)

    def _begin(self) -> tuple[Plan[T], Request]:
        plan = self._start()
        request = next(plan, None)
        if not isinstance(request, Request):
            raise ValueError("This call sends nothing, so it cannot be a step. Leave it out.")
        return plan, request

    def _finish(self, call: Call | None, result: Any) -> Plan[T]:
        """Continues the plan with the reply, answer or exception of its request."""
        plan, request = self._begin() if self._reads else (self._plan, self._request)
        request.sent = call
        while True:
            try:
                effect = plan.throw(result) if isinstance(result, Exception) else plan.send(result)
            except StopIteration as end:
                value: T = end.value
                return value
            try:
                result = yield effect
            except Exception as error:
                result = error

    def _stale(self) -> Plan[Stale[T]]:
        if not self._reads:
            raise TypeError("This call changes an object. Only a read can be stale.")
        read = yield Block(lambda: self._target._context.link.stale.read(self._request.message))
        return Stale((yield from self._finish(None, read.answer)), read.age_nanos / 1e9)

    def _condition(self, operator: str, operand: pb.Value | None) -> Precondition:
        if not self._reads:
            raise TypeError("Only a step that reads can be a condition.")
        query = self._request.message
        message = pb.Comparison(query=query, operator=operator, operand=operand, of_revision=self._of_revision)
        return Precondition(self._target._context, message)

    def _compared(self, operator: str, operand: Any) -> Precondition:
        encode = getattr(self._target, "_operand", self._target._context.codec.encode)
        return self._condition(operator, encode(operand))

    def equals(self, value: Any) -> Precondition:
        return self._compared("EQUAL", value)

    def differs_from(self, value: Any) -> Precondition:
        return self._compared("NOT_EQUAL", value)

    def is_absent(self) -> Precondition:
        return self._condition("EQUAL", None)

    def is_present(self) -> Precondition:
        return self._condition("NOT_EQUAL", None)

    def less_than(self, number: float) -> Precondition:
        return self._compared("LESS", number)

    def at_most(self, number: float) -> Precondition:
        return self._compared("AT_MOST", number)

    def greater_than(self, number: float) -> Precondition:
        return self._compared("GREATER", number)

    def at_least(self, number: float) -> Precondition:
        return self._compared("AT_LEAST", number)


class StepMethod(Generic[P, T, R, S]):
    def __init__(self, target: Bound[Any], plan: Callable[..., Plan[T]]) -> None:
        self._target, self._plan, self.__doc__ = target, plan, plan.__doc__

    def __call__(self, *args: P.args, **kwargs: P.kwargs) -> R:
        result: R = self._target._context.runner.run(self._plan(self._target, *args, **kwargs))
        return result

    def step(self, *args: P.args, **kwargs: P.kwargs) -> Step[T]:
        """Returns this call as a step of a transaction. It encodes the arguments, and sends nothing."""
        start = functools.partial(self._plan, self._target, *args, **kwargs)
        return Step(self._target, start, of_revision=self._plan.__name__ == "revision")

    def stale(self, *args: P.args, **kwargs: P.kwargs) -> S:
        """Reads from any node, also without a leader. A later read may return an older state.

        Raises ClusterUnavailableError if no node that has the object answers, each within 2 s.
        """
        result: S = self._target._context.runner.run(self.step(*args, **kwargs)._stale())
        return result


class StepOperation(Generic[P, T]):
    """Turns a plan into a method that can also be a step. Only its first request may change anything."""

    def __init__(self, plan: Callable[Concatenate[Any, P], Plan[T]]) -> None:
        self._plan = plan

    @overload
    def __get__(self, target: Bound[Blocking], owner: object) -> StepMethod[P, T, T, Stale[T]]: ...
    @overload
    def __get__(
        self, target: Bound[Async], owner: object
    ) -> StepMethod[P, T, Coroutine[Any, Any, T], Coroutine[Any, Any, Stale[T]]]: ...
    def __get__(self, target: Any, owner: object = None) -> Any:
        return self._plan if target is None else StepMethod(target, self._plan)  # `help` shows the plan


def step_operation(plan: Callable[Concatenate[Any, P], Plan[T]]) -> StepOperation[P, T]:
    return StepOperation(plan)
