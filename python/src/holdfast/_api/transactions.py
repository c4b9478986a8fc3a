# SPDX-License-Identifier: Apache-2.0
"""Transactions with conditions, and optimistic ones."""

from __future__ import annotations

import functools
import random
from collections.abc import Callable, Iterable
from typing import Any

from holdfast import errors
from holdfast._api.context import Context, Failure, checked
from holdfast._api.objects import Fence, Guard, guard_of
from holdfast._api.plans import Block, Bound, Callback, M, Plan, Request, Sleep, T, operation
from holdfast._api.steps import Precondition, Step
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import HoldfastError, NotHeldError, OutOfBoundsError, TransactionConflictError

_FIRST_DELAY, _MAX_DELAY = 0.0005, 0.05
_MAX_CONDITIONS = 128
_UNREADABLE = (OutOfBoundsError, errors.ObjectDeletedError, errors.PermissionDeniedError)
_jitter = random.SystemRandom()  # leaves the program's seeded generator alone


class TransactionResult:
    """True if the steps of `then` have run. `result[step]` returns the result of a step, or raises its exception."""

    def __init__(self, succeeded: bool, revision: int, results: dict[Step[Any], Any]) -> None:
        self.succeeded, self.revision, self._results = succeeded, revision, results

    def __bool__(self) -> bool:
        return self.succeeded

    def __getitem__(self, step: Step[T]) -> T:
        if step not in self._results:
            raise KeyError("This step has not run. Check `succeeded` first.")
        result: T = checked(self._results[step])
        return result


def _message(context: Context, step: Step[Any]) -> pb.TransactionStep:
    if not isinstance(step, Step):
        raise TypeError(f"{step!r} is no step. Write `d.put.step(key, value)` in place of `d.put(key, value)`.")
    if step._target._context is not context:
        raise ValueError("The step belongs to another client. Open all objects of a transaction with one client.")
    if step._request.sent:
        raise ValueError("The step has already run. Create a new one.")
    if step._reads:
        return pb.TransactionStep(query=step._request.message)
    return pb.TransactionStep(command=step._request.message, discard_result=step._request.discards)


def _condition(context: Context, condition: Precondition | Fence) -> pb.TransactionCondition:
    if isinstance(condition, bool | Step):
        raise TypeError(f"A {type(condition).__name__} is no condition. Write `d.get.step(key).equals(value)`.")
    if not isinstance(condition, Precondition):
        return pb.TransactionCondition(held=guard_of(context, condition))
    if condition._context is not context:
        raise ValueError("The condition belongs to another client. Open all objects of a transaction with one client.")
    return pb.TransactionCondition(comparison=condition._message)


def commit(
    context: Context, when: Iterable[Precondition | Fence], then: list[Step[Any]], otherwise: list[Step[Any]]
) -> Plan[TransactionResult]:
    def results(reply: pb.Reply) -> Iterable[tuple[Step[Any], Any]]:
        for step, each in zip(
            then if reply.transaction.succeeded else otherwise, reply.transaction.results, strict=True
        ):
            yield step, each.answer if step._reads else each.reply

    def give_back(reply: pb.Reply, session: Session) -> None:
        for step, result in results(reply):
            if step._request.give_back:
                step._request.give_back(result, session)

    when = list(when)
    if not context.link.cluster and any(isinstance(getattr(each, "guard", each), Guard) for each in when):
        yield Block(context.link.connect)  # the check of a guard needs the id of the cluster
    transaction = pb.Transaction(
        conditions=[_condition(context, each) for each in when],
        then=[_message(context, step) for step in then],
        otherwise=[_message(context, step) for step in otherwise],
    )
    if any(len(set(branch)) < len(branch) for branch in (then, otherwise)):
        raise ValueError("A step occurs twice in a branch. Create one step for each call.")
    steps = then + otherwise
    retains = any(not step._reads and step._request.message.retain_results for step in steps)
    # A release or an acknowledgement is valid only in the session of its grant. If one is lost, all must fail.
    session = max(filter(None, (step._request.session for step in steps)), key=lambda each: each.ended, default=None)
    request = Request(pb.Command(transaction=transaction, retain_results=retains), give_back=give_back, session=session)
    try:
        reply = yield request
    except NotHeldError as error:
        if error.step:  # the step raises LockLostError if that is the cause
            yield from steps[error.step - 1]._finish(request.call, error)
        raise
    found = {}
    for step, result in results(reply):
        try:
            found[step] = yield from step._finish(request.call, result)
        except (HoldfastError, KeyError) as error:
            found[step] = Failure(error)
        except BaseException:  # an interrupt while a reference is resolved
            request.call.abandon()
            raise
    return TransactionResult(reply.transaction.succeeded, reply.revision, found)


class Attempt(Bound[M]):
    """One run of the function of `Client.transact`. Its reads do not see its steps."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._unchanged: list[Precondition] = []
        self._steps: list[Step[Any]] = []
        self._over = False

    @operation
    def read(self, step: Step[Any]) -> Plan[Any]:
        """Returns the result of a step that reads. The attempt commits only if this result or error is unchanged."""
        return self._read(step)

    def _read(self, step: Step[Any]) -> Plan[Any]:
        self._require_running()
        if not _message(self._context, step).HasField("query"):
            raise TypeError("This step changes an object. Pass it to `then`.")
        request = Request(query := step._request.message)
        if query.list.HasField("page") or query.array.HasField("get_range"):
            raise TypeError("A step cannot have a slice. Read the size and each element.")
        try:
            answer = yield request
        except OutOfBoundsError:
            if query.HasField("list"):  # the length of an array is fixed
                size, index = {"list": {"object": query.list.object, "size": {}}}, query.list.get.index
                self._expect(pb.Comparison(query=size, operator="AT_MOST", operand={"integer": max(index, -index - 1)}))
            raise
        self._expect(_same_answer(query, answer, step._of_revision))
        return (yield from step._finish(request.call, answer))

    def then(self, *steps: Step[Any]) -> None:
        """Adds steps, which run after the function has returned."""
        self._require_running()
        self._steps += steps

    def _require_running(self) -> None:
        if self._over:
            raise RuntimeError("The attempt is over. Use it only within the function that has received it.")

    def _expect(self, comparison: pb.Comparison) -> None:
        self._unchanged.append(Precondition(self._context, comparison))

    def _commit(self) -> Plan[bool]:
        """Runs the steps if all reads are unchanged, and returns whether they were."""
        self._over = True
        try:
            return not (self._steps or self._unchanged) or (yield from self._send(self._unchanged, self._steps))
        except (ValueError, TypeError, *_UNREADABLE):  # an inconsistent view may have produced invalid steps
            if any(step._request.sent for step in self._steps if isinstance(step, Step)) or (
                yield from self._is_current()
            ):
                raise
            return False

    def _is_current(self) -> Plan[bool]:
        self._over = True
        try:
            for start in range(0, len(self._unchanged), _MAX_CONDITIONS):
                if not (yield from self._are_true(self._unchanged[start : start + _MAX_CONDITIONS])):
                    return False
        except _UNREADABLE:  # each of these reads has succeeded before
            return False
        return True

    def _are_true(self, conditions: list[Precondition]) -> Plan[bool]:
        try:
            return (yield from self._send(conditions, []))
        except errors.TooLargeError:
            if not (half := len(conditions) // 2):
                raise
        return (yield from self._are_true(conditions[:half])) and (yield from self._are_true(conditions[half:]))

    def _send(self, conditions: list[Precondition], steps: list[Step[Any]]) -> Plan[bool]:
        try:
            return bool((yield from commit(self._context, conditions, steps, [])))
        except errors.UnsupportedError:
            if not any(each._message.exact for each in conditions):
                raise
        for each in conditions:  # a cluster before version 9 has only the comparison by equality
            each._message.exact = False
        return bool((yield from commit(self._context, conditions, steps, [])))


def _same_answer(query: pb.Query, answer: pb.Answer, of_revision: bool) -> pb.Comparison:
    """Returns the comparison that is true while a query has this answer."""
    operand = _operand(answer, of_revision)
    # Equality ignores differences that a program can see in these, such as the order of a map.
    exact = operand is not None and operand.WhichOneof("kind") in ("list", "map", "opaque")
    if exact and answer.dict.found.revision:
        return _same_answer(query, answer, True)
    return pb.Comparison(query=query, operand=operand, of_revision=of_revision, exact=exact)


def _operand(answer: pb.Answer, of_revision: bool) -> pb.Value | None:
    """Returns an answer as the value that a Comparison sees."""
    kind = answer.WhichOneof("answer")
    part = getattr(answer, kind)
    field = {"event": "set", "latch": "count", "value": "value"}.get(kind) or part.WhichOneof("answer")
    found = getattr(part, field)
    if field == "found" and not of_revision:
        return found.value if found.HasField("value") else None
    if field in ("found", "extent"):
        return pb.Value(integer=found.revision if of_revision else found.size)
    if field == "value":
        return found
    return pb.Value(boolean=found) if isinstance(found, bool) else pb.Value(integer=found)


def transact(context: Context, function: Callable[[Attempt[Any]], Any], attempts: int) -> Plan[Any]:
    return repeat(context, lambda attempt: call(function, attempt), attempts)


def call(function: Callable[..., Any], *arguments: Any) -> Plan[Any]:
    return (yield Callback(functools.partial(function, *arguments)))


def repeat(context: Context, body: Callable[[Attempt[Any]], Plan[T]], attempts: int) -> Plan[T]:
    """Runs a plan until its attempt commits."""
    if attempts < 1:
        raise ValueError(f"attempts is {attempts}. Pass at least 1.")
    for conflicts in range(attempts):
        if conflicts > 1:
            yield Sleep(_jitter.uniform(0, min(_MAX_DELAY, _FIRST_DELAY * 2 ** min(conflicts, 20))))
        attempt: Attempt[Any] = Attempt(context)
        try:
            result = yield from body(attempt)
        except Exception as error:  # reads of different moments may have caused it
            is_offline = isinstance(error, errors.SessionLostError | errors.ClusterUnavailableError)
            if is_offline or (yield from attempt._is_current()):
                raise
        else:
            if (yield from attempt._commit()):
                return result
    raise TransactionConflictError(
        f"Other calls have changed what the transaction had read, in each of its {attempts} attempts. Nothing was "
        "changed. Try again later, or take turns with a lock."
    )
