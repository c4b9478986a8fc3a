# SPDX-License-Identifier: Apache-2.0
"""Queues and their deliveries."""

from __future__ import annotations

import contextlib
import queue
from collections.abc import Iterable
from typing import Any

from holdfast._api.context import checked
from holdfast._api.objects import SharedObject
from holdfast._api.plans import PAGE, Block, M, Plan, Request, Scoped, Sleep, after, nanos, operation, timeout_nanos
from holdfast._api.steps import step_operation
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import DecodingError, DeliveryLostError, HoldfastError, NotHeldError, QueueShutDownError


class Queue(SharedObject[M]):
    """Queue like `queue.Queue`, with batches, delays and deliveries. After `shutdown` it raises QueueShutDownError."""

    _field = "queue"
    _undecodable: type[Exception] = DecodingError
    """The error of an item that must not return to the queue, where it would stop each consumer."""
    _retains = False
    """Whether a `get` adds a handle for each reference, which `_done_with` drops."""

    @step_operation
    def put(self, item: Any, block: bool = True, timeout: float | None = None) -> Plan[None]:
        """Waits for room, and adds an item. Raises `queue.Full` after the timeout."""
        yield from self._put([item], timeout_nanos(timeout, block))

    @step_operation
    def put_nowait(self, item: Any) -> Plan[None]:
        yield from self._put([item], 0)

    @step_operation
    def put_many(self, items: Iterable[Any], timeout: float | None = None) -> Plan[None]:
        """Adds all items or none, with one command: at most 10,000 items and 3 MiB. Raises `queue.Full`."""
        if items := list(items):
            yield from self._put(items, timeout_nanos(timeout))

    @step_operation
    def put_delayed(self, item: Any, delay: float, timeout: float | None = None) -> Plan[int]:
        """Adds an item that enters the queue after `delay` seconds. Returns a ticket for `cancel_delayed`."""
        return self._put([item], timeout_nanos(timeout), nanos("delay", delay))

    @step_operation
    def cancel_delayed(self, ticket: int) -> Plan[bool]:
        """Removes a delayed item. Returns False if it is no longer delayed."""
        return bool((yield self._send(cancel_delayed={"ticket": ticket})).decided)

    @operation
    def get(self, block: bool = True, timeout: float | None = None) -> Plan[Any]:
        """Waits for an item, and removes it for good. Raises `queue.Empty` after the timeout."""
        return _only((yield from self._get(1, timeout_nanos(timeout, block))))

    @operation
    def get_nowait(self) -> Plan[Any]:
        return _only((yield from self._get(1, 0)))

    @operation
    def get_many(self, max_items: int, timeout: float | None = None) -> Plan[list[Any]]:
        """Waits for one item, and removes up to `max_items`, 4,000 or about 1 MiB. Returns [] after the timeout."""
        return self._get(max_items, timeout_nanos(timeout))

    @operation
    def peek(self, default: Any = None) -> Plan[Any]:
        """Returns the first item without taking it, or `default` if there is none. It does not wait."""
        pages = yield from self._pages(
            lambda q, a: not a.queue.items.items and after(q.queue.page, a.queue.items.next), page={"limit": 1}
        )
        items = pages[-1].queue.items.items
        return (yield from self._context.decode(items[0].value)) if items else default

    @operation
    def receive(self, timeout: float | None = None) -> Plan[Delivery[M]]:
        """Waits for an item that returns to the queue unless it is acknowledged. Raises `queue.Empty`."""
        delivery: Delivery[M] = _only((yield from self._fetch(1, timeout_nanos(timeout), True)))
        return delivery

    @operation
    def receive_many(self, max_items: int, timeout: float | None = None) -> Plan[list[Delivery[M]]]:
        """Returns deliveries, with the limits of `get_many`."""
        return self._fetch(max_items, timeout_nanos(timeout), True)

    @step_operation
    def ack_many(self, deliveries: Iterable[Delivery[M]]) -> Plan[None]:
        """Acknowledges all deliveries or none, with one command."""
        if deliveries := list(deliveries):
            yield from self._settle(deliveries, "ack")

    @step_operation
    def task_done(self, count: int = 1) -> Plan[None]:
        """Marks items from `get` as done. An acknowledgement does that for a delivery."""
        yield self._send(task_done={"count": count})

    @operation
    def join(self, timeout: float | None = None) -> Plan[bool]:
        """Waits until all items are done. Returns False after the timeout."""
        join = {"timeout_nanos": timeout_nanos(timeout), "owner_tag": self._context.runner.owner()}
        return not (yield Request(self._command(join=join), waits=True)).HasField("timed_out")

    @step_operation
    def qsize(self) -> Plan[int]:
        """Returns the number of items that can be taken now."""
        return int((yield self._ask(size={})).queue.size)

    @operation
    def empty(self) -> Plan[bool]:
        return not (yield self._ask(size={})).queue.size

    @operation
    def full(self) -> Plan[bool]:
        answer = (yield self._ask(size={})).queue
        return bool(0 < self._parameters.queue.maxsize <= answer.size + answer.delayed)

    @operation
    def copy(self) -> Plan[list[Any]]:
        """Returns the items at one instant, and takes none."""
        pages = yield from self._pages(lambda q, a: after(q.queue.page, a.queue.items.next), page={"limit": PAGE})
        return (yield from self._context.decode_all([item.value for each in pages for item in each.queue.items.items]))

    @step_operation
    def clear(self) -> Plan[None]:
        """Removes all items except deliveries, and marks them as done."""
        yield self._send(clear={})

    @operation
    def shutdown(self, immediate: bool = False) -> Plan[None]:
        """Refuses all further puts. Consumers get the remaining items, unless `immediate` drops them."""
        yield self._send(shutdown={"immediate": immediate})

    def _put(self, items: list[Any], timeout: int | None, delay: int | None = None) -> Plan[int]:
        owner = self._context.runner.owner()
        command = self._command(put={"timeout_nanos": timeout, "owner_tag": owner, "delay_nanos": delay})
        self._context.codec.encode_all(items, command.queue.put.values)
        reply = yield Request(command, waits=True)
        if reply.HasField("timed_out"):
            raise queue.Full
        return int(reply.queue.ticket)

    def _get(self, most: int, timeout: int | None) -> Plan[list[Any]]:
        leftovers = self._context.link.leftovers
        if leftovers.has(self.id) and (values := (yield from self._left_over(most))):
            return values
        try:
            return (yield from self._fetch(most, timeout, False))
        except QueueShutDownError:
            yield Block(lambda: leftovers.settle(self.id))
            if values := (yield from self._left_over(most)):
                return values
            raise

    def _left_over(self, most: int) -> Plan[list[Any]]:
        if self._fences:
            check = {"then": [{"query": self._ask(size={}).message}]}
            yield Request(pb.Command(transaction=check, guards=self._command().guards))
        leftovers = self._context.link.leftovers
        values = leftovers.take(self.id, most)
        try:
            items = yield from self._context.decode_all(values)
        except self._undecodable:
            self._done_with(self._context.link.session, values)
            raise
        except BaseException:
            leftovers.keep(self.id, values)
            raise
        self._done_with(self._context.link.session, values)
        return items

    def _fetch(self, most: int, timeout: int | None, deliver: bool) -> Plan[list[Any]]:
        owner, leftovers = self._context.runner.owner(), self._context.link.leftovers
        while earlier := leftovers.undecided(self.id):  # its items come first
            with contextlib.suppress(HoldfastError):
                yield Sleep(0.001) if earlier.done() else Request(None, sent=earlier)
        get = {"max": min(most, PAGE), "timeout_nanos": timeout, "owner_tag": owner, "deliver": deliver}
        request = Request(self._command(get=get), True, self._return if deliver else self._put_back)
        request.message.retain_results = self._retains
        taken: list[pb.Value] = []
        try:
            items = (yield request).queue.items.items
            taken = [item.value for item in items]
            values = yield from (self._context.decode_each if deliver else self._context.decode_all)(taken)
        except BaseException as error:
            if taken and isinstance(error, self._undecodable):  # a DecodingError carries the items
                self._done_with(request.call.session, taken)
            elif request.sent:
                leftovers.abandon(self.id, request.call)
            raise
        if deliver:
            return [Delivery(self, request.call.session, *each) for each in zip(items, values, strict=True)]
        self._done_with(request.call.session, taken)
        return values

    def _done_with(self, session: Session, values: list[pb.Value]) -> None:
        """Runs when taken items are decoded or have returned. It must not block."""

    def _return(self, reply: pb.Reply, session: Session) -> None:
        ids = [item.id for item in reply.queue.items.items]
        session.submit(pb.Command(queue={"object": self.id, "nack": {"ids": ids}}))

    def _put_back(self, reply: pb.Reply, session: Session) -> None:
        link = self._context.link
        link.leftovers.put_back(session, self.id, reply.queue.items.items, link.limits.cluster_version, self._done_with)

    def _settle(self, deliveries: list[Delivery[M]], verb: str, **fields: Any) -> Plan[None]:
        def settled(*_: object) -> None:
            for delivery in deliveries:
                delivery._settled = True

        for each in deliveries:
            if each._queue != self or each._context is not self._context:
                raise ValueError(f"The delivery {each.id} belongs to another queue or client.")
            if each._settled:
                raise NotHeldError(f"The delivery {each.id} is already acknowledged or returned.")
            if each._session.ended:
                raise DeliveryLostError(f"The delivery {each.id} has returned to {self!r}, because its session ended.")
        command = self._command(**{verb: {"ids": [each.id for each in deliveries], **fields}})
        if verb == "nack":  # an item must be able to return after its guard has become stale
            command.ClearField("guards")
        yield Request(command, give_back=settled, session=deliveries[0]._session)
        settled()


def _only(items: list[Any]) -> Any:
    if not items:
        raise queue.Empty
    return items[0]


class Delivery(Scoped[M]):
    """Item that belongs to the client until `ack` or `nack`. `deliveries` counts its deliveries, including this one.

    A `with` block acknowledges it at the end, and returns it after an exception.
    """

    def __init__(self, source: Queue[M], session: Session, item: pb.QueueItem, value: Any) -> None:
        self.id: int = item.id
        self.deliveries: int = item.deliveries
        self._context, self._queue, self._session, self._value = source._context, source, session, value
        self._settled = False

    @property
    def value(self) -> Any:
        """The item. If this raises DecodingError, `ack` and `nack` still work."""
        return checked(self._value)

    @step_operation
    def ack(self) -> Plan[None]:
        """Removes the item for good, and marks it as done. Raises DeliveryLostError if it has returned."""
        return self._queue._settle([self], "ack")

    @step_operation
    def nack(self, delay: float = 0) -> Plan[None]:
        """Returns the item to its position after `delay` seconds, or moves it to the dead-letter queue."""
        return self._queue._settle([self], "nack", delay_nanos=nanos("delay", delay, zero=True))

    def _exit(self, failed: bool) -> Plan[None]:
        try:
            if not failed and not self._settled:
                yield from self._queue._settle([self], "ack")
        except HoldfastError:
            failed = True
            raise
        finally:
            if failed and not self._settled:
                self._settled = True
                self._session.submit(pb.Command(queue={"object": self._queue.id, "nack": {"ids": [self.id]}}))
