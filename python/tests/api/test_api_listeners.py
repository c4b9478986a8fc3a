# SPDX-License-Identifier: Apache-2.0
"""Candidacies, observers and listeners of caches, with functions that block, fail or take locks."""

import asyncio
import multiprocessing
import queue
import random
import threading

import pytest
from nodes import until

import holdfast.aio
from holdfast import errors
from holdfast._api import backlog
from holdfast._core import pb


def test_blocked_listeners_delay_no_other_one_and_no_loss(client, other, name, end_session):
    def block(_):
        blocked.release()
        go.wait()

    go, blocked, lost, states, seen = threading.Event(), threading.Semaphore(0), queue.Queue(), [], queue.Queue()
    client.add_listener(block)
    client.add_listener(states.append)
    elections, shared = [client.election(f"{name}/{n}") for n in range(8)], client.dict(name)
    candidacies = [each.nominate("me", block, lost.put) for each in elections]
    elections[0].observe(block)
    (cache := shared.cached()).add_listener(block)
    cache.add_listener(seen.put)
    shared.update(a=1, b=2)
    try:
        assert all(blocked.acquire(timeout=60) for _ in range(11))
        assert [seen.get().key, seen.get().key] == ["a", "b"]
        other.election(elections[0].name).depose()
        assert not lost.get().is_leader and not candidacies[0].is_leader
        end_session(client)
        assert not any(lost.get().is_leader for _ in range(7))
        until(lambda: holdfast.SessionState.LOST in states)
    finally:
        go.set()


def test_each_call_of_a_listener_is_another_owner(client, name):
    shared, lock, holds = client.dict(name), client.rlock(), queue.Queue()
    shared.update(a=1, b=2, c=3)
    shared.cached().add_listener(lambda _: holds.put(lock.acquire(False)))
    first, *others = (holds.get() for _ in range(3))
    assert others == [None, None]
    first.release()


def test_a_candidacy_repeats_itself_and_resigns_after_on_lost(client, other, name):
    def elected(term):
        terms.append(term.token)
        assert len(terms) > 1, "ends the first term"

    mine, theirs, terms, at_loss = client.election(name), other.election(name), [], []
    with mine.nominate("a", elected, lambda _: at_loss.append(theirs.leader().token)) as first:
        until(lambda: len(terms) > 1)
        withdrawn, second = theirs.nominate("b", terms.append), theirs.nominate("c", lambda _: second.close())
        withdrawn.close()
    assert at_loss == terms == sorted(set(terms)) and (first.state, first.cause) == ("ended", None)
    until(lambda: second.state == "ended" and mine.leader() is None)
    pytest.raises(errors.TooLargeError, mine.nominate, bytes(5000))
    pytest.raises(TypeError, mine.nominate, "a", "no function")
    pytest.raises(TypeError, mine.observe, asyncio.sleep)


def test_an_observer_gets_each_leader_although_it_fails(client, name):
    election, seen = client.election(name), queue.Queue()
    with election.observe(lambda leader: seen.put(leader and leader.value) or 1 / 0) as observer:
        with election.campaign("a") as term:
            term.proclaim("b")
        assert [seen.get() for _ in range(4)] == [None, "a", "b", None]
        client.delete(name)
        until(lambda: observer.state == "ended")
        observer.on_failure(seen.put)
        assert isinstance(seen.get(), errors.ObjectDeletedError)


def test_a_forked_child_leaves_the_roles_to_its_parent(client, name):
    def child():
        assert not candidacy.is_leader and candidacy.state == registration.state == "ended"
        candidacy.close()
        registration.close()

    election, shared = client.election(), client.dict()
    with election.nominate("me") as candidacy, shared.register("me", 1) as registration:
        term, revision = until(lambda: candidacy.term), shared.revision("me")
        process = multiprocessing.get_context("fork").Process(target=child)
        process.start()
        process.join()
        assert (process.exitcode, election.leader().token, shared.revision("me")) == (0, term.token, revision)


def test_a_listener_of_a_cache_gets_old_and_new_values(client, name):
    shared, seen, inner = client.dict(name), queue.Queue(), client.event()
    shared["a"] = None
    with shared.cached() as cache:
        cache.add_listener(seen.put)
        shared["a"] = inner
        shared.clear()
        shared.put("b", 2, ttl=0.001)
        assert [(c.type, c.key, c.old_value, c.value, c.cause) for c in (seen.get() for _ in range(5))] == [
            ("added", "a", None, None, "initial"),
            ("updated", "a", None, inner, "command"),
            ("removed", "a", inner, None, "command"),
            ("added", "b", None, 2, "command"),
            ("removed", "b", 2, None, "expiry"),
        ]
        cache.remove_listener(seen.put)
        shared["c"] = 3
        assert cache["c"] == 3 and seen.empty()


@pytest.mark.parametrize("seed", range(5))
def test_a_backlog_is_bounded_and_leads_to_the_last_state(seed, monkeypatch):
    def receive():
        if edit := pending.take():
            assert mirror[edit.key] == edit.old
            mirror[edit.key] = edit.new
        return edit

    monkeypatch.setattr(backlog, "MAX_BYTES", 1000)
    dice, pending = random.Random(seed), backlog.Backlog([])
    state = {pb.Value(integer=n).SerializeToString(): None for n in range(5)}
    mirror = dict(state)
    for _ in range(500):
        key, new = dice.choice(list(state)), dice.choice([None, b"a", b"b"])
        pending.add(backlog.Edit(key, state[key], new, "command"))
        state[key] = new
        if dice.random() < 0.3:
            receive()
    assert len(list(iter(receive, None))) <= 10 and mirror == state


def test_listeners_of_asyncio_are_tasks_of_its_loop(endpoints, name):
    async def main():
        async def work(term):
            holds.put_nowait(await lock.acquire(False))
            await stops.get()

        async with holdfast.aio.Client(endpoints, connect_timeout=60) as client:
            holds, stops, leaders, changes, states = (asyncio.Queue() for _ in range(5))
            client.add_listener(states.put)
            election, lock, shared = await client.election(name), await client.rlock(), await client.dict(name + "/d")
            assert await states.get() is holdfast.SessionState.CONNECTED
            observer = await election.observe(leaders.put_nowait)
            async with await election.nominate("me", work, stops.put_nowait):
                assert await holds.get() and await election.depose() and await holds.get() is None
            assert await leaders.get() is None and (await leaders.get()).value == "me"
            (await shared.cached()).add_listener(changes.put)
            await shared.compute("n", lambda old: asyncio.sleep(0, old + 1), 0)
            assert (await changes.get()).value == 1
            observer.on_failure(changes.put)
        assert isinstance(await changes.get(), errors.ClientClosedError)

    asyncio.run(main())


def test_the_caller_of_transact_owns_its_holds(endpoints):
    async def main():
        async with holdfast.aio.Client(endpoints, connect_timeout=60) as client:

            async def acquire():
                await asyncio.create_task(client.transact(lambda attempt: attempt.then(lock.hold.step())))

            lock = await client.rlock()
            await acquire()
            with pytest.raises(errors.WouldWaitError):
                await asyncio.create_task(acquire())
            await lock.release()

    asyncio.run(main())
