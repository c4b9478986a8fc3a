# SPDX-License-Identifier: Apache-2.0
"""Steps of the workloads that wait. Each has the objects and records of the Java workload with its name."""

import time
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import holdfast

from worker import Recorded, Worker

PERMITS = PARTIES = ROUNDS = LATCH_COUNT = 3
RATE, BURST = 5, 3
LEASE_MILLIS = 150


def lock(w: Worker) -> None:
    _mutex(w, w.open("mutex", w.client.lock))


def rlock(w: Worker) -> None:
    _mutex(w, w.open("mutex", w.client.rlock))


def lock_table(w: Worker) -> None:
    _mutex(w, _key_of_table(w, "mutex"))


def _key_of_table(w: Worker, name: str) -> Recorded:
    return w.open(name, lambda full: w.result(w.client.locks(full))["key"])


def _mutex(w: Worker, mutex: Recorded) -> None:
    def is_claimed(it: Any) -> bool:
        info = w.result(it.inspect())
        states = [info["lock"]] if "lock" in info else [key["state"] for key in info["lock_table"]["keys"]]
        return any(each.get("holder", {}).get("session") == session or _waits(each, session) for each in states)

    def reenter(it: Any) -> int:
        if again := w.result(it.acquire(timeout=0)):
            w.result(again.release())
        return int(again.token) if again else 0

    register, session = w.open("register", w.client.value).target, w.client.session_id
    hold = mutex.attempt("acquire", lambda it: w.interruptibly(it.acquire(timeout=w.timeout_or_none())))
    if not hold:
        mutex.call("claims", is_claimed)
        return
    try:
        mutex.confirm(lambda: hold.held)
        if isinstance(mutex.target, holdfast.RLock):
            mutex.call("reenter", reenter, hold.token, session)
        _increment(w, mutex, register, hold)
    finally:
        mutex.call("release", lambda _: hold.release(), hold.token)
    _write_late(w, mutex, register, hold)


def _waits(state: dict[str, Any], session: int) -> bool:
    return any(waiter["owner"]["session"] == session for waiter in state.get("waiters", {}).get("first", ()))


def _confirm(granter: Recorded, grant: Any) -> None:
    before = time.monotonic_ns()
    if isinstance(grant, holdfast.Hold):
        granter.confirm(lambda: grant.held)
    elif grant.is_leader:
        granter.note("leads", grant.token, at=before)
        granter.note("has-led", grant.token)


def _increment(w: Worker, granter: Recorded, register: Any, grant: Any) -> None:
    value = granter.call("read", lambda _: register.get()) + 1
    w.hold()
    _confirm(granter, grant)
    granter.call("write", lambda _: register.guarded_by(grant.guard).set(value), grant.token, value)
    _confirm(granter, grant)


def _write_late(w: Worker, granter: Recorded, register: Any, grant: Any) -> None:
    if w.one_in(10):
        granter.call("late-write", lambda _: register.guarded_by(grant.guard).set(0), grant.token)


def read_write_lock(w: Worker) -> None:
    both, register = w.open("lock", w.client.read_write_lock), w.open("register", w.client.value).target
    writes = w.one_in(3)
    mode = both.target.write if writes else both.target.read
    hold = both.attempt("acquire", lambda _: w.interruptibly(mode.acquire(timeout=w.timeout_or_none())), writes)
    if not hold:
        return
    try:
        if writes:
            _increment(w, both, register, hold)
        else:
            seen = both.call("read", lambda _: register.get())
            w.hold()
            both.call("unchanged", lambda _: register.guarded_by(hold.guard).compare_and_set(seen, seen))
            _confirm(both, hold)
    finally:
        both.call("release", lambda _: hold.release(), hold.token)
    _write_late(w, both, register, hold)


def leased_lock(w: Worker) -> None:
    def acquire(it: Any) -> Any:
        # The last hold may not have ended, so a new thread is the owner.
        with ThreadPoolExecutor(1) as owner:
            return owner.submit(it.acquire, lease=LEASE_MILLIS / 1000).result()

    mutex = w.open("named", w.client.rlock) if w.one_in(2) else _key_of_table(w, "table")
    hold = mutex.call("acquire", acquire, LEASE_MILLIS)
    _confirm(mutex, hold)
    w.hold()
    if w.one_in(3):
        millis = w.random.randint(1, 200)
        mutex.call("extend", lambda _: hold.extend(millis / 1000), millis)
    if w.one_in(2):
        mutex.call("release", lambda _: hold.release())
    while hold.held:
        _confirm(mutex, hold)
        time.sleep(0.01)


def election(w: Worker) -> None:
    office, register = w.open("leader", w.client.election), w.open("register", w.client.value).target
    term = office.call("campaign", lambda it: it.campaign("candidate"), w.process.unique())
    try:
        _confirm(office, term)
        _increment(w, office, register, term)
    finally:
        w.result(term.resign())
    _write_late(w, office, register, term)


def semaphore(w: Worker) -> None:
    def acquire(it: Any) -> Any:
        return w.interruptibly(it.acquire(timeout=w.timeout_or_none(), permits=count))

    def is_claimed(it: Any) -> bool:
        state = w.result(it.inspect())["semaphore"]
        return any(holder["owner"]["session"] == session for holder in state["holders"]) or _waits(state, session)

    permits = w.open("permits", w.client.semaphore, PERMITS)
    session, count = w.client.session_id, w.random.randint(1, 2)
    if not permits.attempt("acquire", acquire, count, PERMITS):
        permits.call("claims", is_claimed)
        return
    w.hold()
    permits.confirm(lambda: w.client.state is holdfast.SessionState.CONNECTED and w.client.session_id == session != 0)
    permits.call("release", lambda it: it.release(count), count)


def rate_limiter(w: Worker) -> None:
    limiter = w.open(w.epoch(), lambda name: w.client.rate_limiter(name, RATE, burst=BURST))
    key, count = f"key{w.random.randrange(2)}", w.random.randint(1, 2)
    bucket = Recorded(w, f"{limiter.key}/{key}", limiter.target)
    bucket.attempt("acquire", lambda it: it.acquire(count, key=key, timeout=w.timeout()), count, RATE, BURST)


def condition(w: Worker) -> None:
    signals = w.open(w.epoch(), lambda name: w.client.condition(name, w.result(w.client.rlock(f"{name}/lock"))))
    session = w.client.session_id
    hold = signals.call("acquire", lambda it: it.lock.acquire())
    try:
        if w.one_in(2):
            millis = w.random.randrange(600)
            signals.call("wait", lambda it: [w.result(it.wait(millis / 1000)), hold.token], hold.token, millis)
            signals.call("holder", lambda it: w.result(it.lock.inspect())["lock"]["token"], hold.token, session)
        else:
            count = w.random.randint(1, 2)
            w.hold()
            signals.call("signal", lambda it: it.notify(count), hold.token, count)
    finally:
        signals.call("release", lambda _: hold.release())


def barrier(w: Worker) -> None:
    def action() -> None:
        meeting.note("action", turn)
        w.hold()

    def wait(it: Any) -> Any:
        return PARTIES - 1 - w.result(it.wait(w.timeout() if w.one_in(15) else 2))  # Java counts down

    seat = w.open("seats", w.client.value).call("seat", lambda it: w.result(it.add(1)) - 1)
    meeting = w.open(str(seat // PARTIES), w.client.barrier, PARTIES, action, again=True)
    for turn in range(ROUNDS):
        meeting.call("await", wait, turn, PARTIES)


def event(w: Worker) -> None:
    flag = w.open(w.epoch(), w.client.event)
    match w.random.randrange(4):
        case 0:
            flag.call("clear", lambda it: it.clear())
        case 1:
            flag.call("set", lambda it: it.set())
        case 2:
            flag.call("read", lambda it: it.is_set())
        case _:
            flag.call("await", lambda it: it.wait(w.timeout()))


def latch(w: Worker) -> None:
    count = w.open(w.epoch(), w.client.latch, 0)
    match w.random.randrange(5):
        case 0:
            count.call("set", lambda it: it.try_set_count(LATCH_COUNT), LATCH_COUNT)
        case 1:
            count.call("read", lambda it: it.count())
        case 2:
            count.call("await", lambda it: it.wait(w.timeout()))
        case _:
            count.call("count-down", lambda it: it.count_down())


STEPS = (
    lock,
    rlock,
    lock_table,
    read_write_lock,
    leased_lock,
    election,
    semaphore,
    rate_limiter,
    condition,
    barrier,
    event,
    latch,
)
