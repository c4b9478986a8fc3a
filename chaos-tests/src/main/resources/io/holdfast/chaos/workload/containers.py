# SPDX-License-Identifier: Apache-2.0
"""Steps of the workloads for data. Each has the objects and records of the Java workload with its name."""

import time
from collections.abc import Callable
from contextlib import closing
from typing import Any

from worker import Recorded, Worker

SPACING, CELL = 100, 5
QUEUE_BOUND, PHASE_NANOS = 6, 3_000_000_000
ACCOUNTS, CREDIT = 3, 5


def counter(w: Worker) -> None:
    total = w.open("total", w.client.value)
    total.call("add", lambda it: it.add(1))
    if w.one_in(4):
        total.call("read", lambda it: it.get())


def value(w: Worker) -> None:
    cell = w.open(w.epoch(), w.client.value)
    _register(w, cell, (), cell.target.set, cell.target.compare_and_set)


def array(w: Worker) -> None:
    cells = w.open(w.epoch(), w.client.array, "q", 2 * CELL)
    _register(w, cells, (CELL,), cells.target.set, cells.target.compare_and_set)


def namespace(w: Worker) -> None:
    attributes = w.open(w.epoch(), w.client.namespace)
    _register(w, attributes, ("attribute",), attributes.target.set, None)


def dict_(w: Worker) -> None:
    def swap(key: str, seen: int, new: int) -> Any:
        return entries.target.replace(key, new, expected=seen) if seen else entries.target.put_if_absent(key, new)

    entries = w.open(w.epoch(), w.client.dict)
    _register(w, entries, ("key",), entries.target.put, swap)


def _register(
    w: Worker, register: Recorded, at: tuple[object, ...], write: Callable[..., Any], swap: Callable[..., Any] | None
) -> None:
    def read(it: Any) -> int:
        return w.result(it.get(*at)) or 0

    new = w.process.unique() * SPACING
    if w.one_in(3):
        register.call("write", lambda _: write(*at, new), new)
        return
    seen = register.call("read", read)
    if swap and w.one_in(2):
        register.call("cas", lambda _: swap(*at, seen, new), seen, new)
        register.call("read", read)  # otherwise the next write could hide a wrong result


def list_(w: Worker) -> None:
    log, element = w.open(w.epoch(), w.client.list), w.process.unique()
    log.call("append", lambda it: it.append(element), element)
    if w.one_in(20):
        log.call("read", lambda it: it.copy())


def dict_order(w: Worker) -> None:
    log, key = w.open(w.epoch(), w.client.dict), w.process.unique()
    log.call("append", lambda it: it.put(key, True), key)
    if w.one_in(20):
        log.call("read", lambda it: it.keys())


def set_(w: Worker) -> None:
    log, element = w.open(w.epoch(), w.client.set), w.process.unique()
    log.attempt("append", lambda it: it.add(element), element)
    if w.one_in(10) and not w.is_async:  # only the iterator has the order, and it blocks
        log.call("read", lambda it: list(iter(it)))


def queue(w: Worker) -> None:
    acknowledges = w.one_in(2)
    items = w.open("deliveries" if acknowledges else "takes", w.client.queue, QUEUE_BOUND)
    is_filling = time.monotonic_ns() // PHASE_NANOS % 2 == 0
    if w.random.randrange(10) < (7 if is_filling else 3):
        item = w.process.unique()
        items.call("put", lambda it: w.interruptibly(it.put(item, timeout=w.timeout())), item)
    elif not acknowledges:
        items.call("take", lambda it: it.get(timeout=w.timeout()))
    elif delivery := items.call("receive", lambda it: w.interruptibly(it.receive(w.timeout()))):
        w.hold()
        verb = "nack" if w.one_in(8) else "ack"
        items.call(verb, lambda _: getattr(delivery, verb)(), delivery.value)
    if w.one_in(10):
        items.call("size", lambda it: it.qsize(), QUEUE_BOUND)
    elif acknowledges and w.one_in(10):
        items.attempt("join", lambda it: it.join(w.timeout()))


def bank(w: Worker) -> None:
    def open_bank(name: str) -> tuple[list[Any], Any]:
        cells = [w.result(w.client.value(f"{name}/{index}")) for index in range(ACCOUNTS + 1)]
        return cells, w.result(w.client.semaphore(f"{name}/empty", 0))

    def commit(when: list[Any], steps: list[Any]) -> list[int]:
        then, otherwise = ([each.get.step() for each in values] for _ in range(2))
        result = w.result(w.client.transaction(when=when, then=steps + then, otherwise=otherwise))
        return [result.revision, result.succeeded, *(result[read] for read in (then if result else otherwise))]

    accounts = w.open("accounts", open_bank)
    values, empty = accounts.target
    if w.one_in(4):
        accounts.call("read", lambda _: commit([], []))
        return
    source, target = w.random.sample(range(1, ACCOUNTS + 1), 2)
    amount = w.random.randint(1, CREDIT)
    steps = [values[source].add.step(-amount), values[target].add.step(amount), values[0].add.step(1)]
    if w.one_in(8):
        steps.insert(1, empty.acquire.step())  # the cluster must undo the first step
    covered = values[source].get.step().at_least(amount - CREDIT)
    accounts.call("transfer", lambda _: commit([covered], steps), source, target, amount, amount - CREDIT)


def watch(w: Worker) -> None:
    def read(it: Any) -> list[int]:
        entries, revision = w.result(it.baseline())
        return [revision, len(entries)]

    def read_and_follow(it: Any) -> list[int]:
        state = read(it)
        while changes.revision < state[0]:
            batch = w.result(changes.poll(0.2))
            events = [each for change in batch or () for each in (change.revision, change.value)]
            pairs.note("changes", number, after, only_even, changes.revision, *events)
        return state

    def write(pair: int) -> None:
        pairs.call("write", lambda it: it.update({f"even/{pair}": 2 * pair, f"odd/{pair}": 2 * pair + 1}), pair)

    pairs, number, only_even = w.open(w.epoch(), w.client.dict), w.process.unique(), w.one_in(2)
    after = pairs.call("read", read)[0]
    changes = pairs.call("watch", lambda it: it.watch(after=after, key_prefix="even/" if only_even else ""), after)
    with closing(changes):
        while not w.one_in(8) and not w.process.stopping:
            write(w.process.unique())
            w.think()
            pairs.call("read", read_and_follow)


STEPS = counter, value, array, namespace, dict_, list_, dict_order, set_, queue, bank, watch
