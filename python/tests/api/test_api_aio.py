# SPDX-License-Identifier: Apache-2.0
"""The client for asyncio: owners, cancellation and callbacks. The operations are those of the blocking client."""

import asyncio
import time

import pytest
from nodes import until

from holdfast import aio, errors
from holdfast._core import leftovers


@pytest.fixture
def run(endpoints):
    async def main(program):
        async with aio.Client(endpoints, connect_timeout=60) as client:
            await program(client)

    return lambda program: asyncio.run(main(program))


async def cancel(task):
    task.cancel()
    with pytest.raises(asyncio.CancelledError):
        await task


def test_tasks_own_reentrant_locks(run):
    @run
    async def _(client):
        lock, cell = await client.rlock(), await client.value()

        async def increment():
            async with lock as hold:
                await asyncio.wait_for(lock.acquire(), 100)
                await cell.guarded_by(hold).set(await cell.get() + 1)
                await lock.release()

        await asyncio.gather(*(increment() for _ in range(10)))
        assert await cell.get() == 10


@pytest.mark.parametrize(
    ("kind", "take", "taken"),
    [
        ("lock", lambda _, lock: lock.acquire(), lambda lock: lock.locked()),
        ("rlock", lambda client, lock: client.transaction(then=[lock.hold.step()]), lambda lock: lock.locked()),
        ("semaphore", lambda _, permits: permits.acquire(), lambda permits: not permits.available()),
        ("election", lambda _, election: election.campaign(1), lambda election: election.leader()),
        ("queue", lambda _, jobs: jobs.get(), lambda jobs: jobs.empty() or jobs.inspect()["queue"]["unfinished"] != 1),
        ("queue", lambda _, jobs: jobs.receive(), lambda jobs: jobs.empty()),
    ],
)
def test_a_cancelled_call_gives_back_what_it_has_won(run, other, name, kind, take, taken):
    theirs = getattr(other, kind)(name)
    if kind == "queue":
        theirs.put("item")

    @run
    async def _(client):
        task = asyncio.create_task(take(client, await client.open(name)))
        await asyncio.sleep(0)
        until(lambda: taken(theirs))  # blocks the loop, so that the task cannot receive its result
        await cancel(task)
        until(lambda: not taken(theirs))


async def cancel_after_its_item(jobs, theirs, then=lambda: None):
    theirs.put("item")
    task = asyncio.create_task(jobs.get())
    await asyncio.sleep(0)
    until(theirs.empty)
    then()
    await cancel(task)


def test_the_next_get_returns_an_item_that_an_earlier_cluster_refuses(run, other, name, monkeypatch):
    monkeypatch.setattr(leftovers, "_RESTORING_VERSION", 1_000)

    @run
    async def _(client):
        jobs, theirs, hold = await client.queue(name), other.queue(name), other.lock().hold()
        await cancel_after_its_item(jobs, theirs, theirs.shutdown)
        until(lambda: client._context.link.leftovers.has(jobs.id))
        hold.release()
        with pytest.raises(errors.StaleTokenError):
            await jobs.guarded_by(hold).get()
        assert await jobs.get() == "item"
        with pytest.raises(errors.QueueShutDownError):
            await jobs.get()


@pytest.mark.parametrize("shuts_down", [False, True])
def test_the_item_of_a_cancelled_get_survives_a_full_queue(run, other, name, shuts_down):
    @run
    async def _(client):
        jobs, theirs = await client.queue(name, 1), other.queue(name, 1)
        await cancel_after_its_item(jobs, theirs, lambda: (theirs.put("next"), shuts_down and theirs.shutdown()))
        assert [await jobs.peek(), *await jobs.get_many(9), await jobs.peek(0)] == ["item", "item", "next", 0]
        await jobs.task_done(2)
        assert await jobs.join(60)


def test_a_get_follows_the_item_of_a_cancelled_one_in_flight(run):
    @run
    async def _(client):
        jobs = await client.queue()
        await jobs.put_many(range(30))
        for expected in range(30):
            task = asyncio.create_task(jobs.get())
            await asyncio.sleep(0)
            time.sleep(expected / 20_000)
            await cancel(task)
            assert await jobs.get_nowait() == expected


def test_the_item_of_a_cancelled_get_counts_once_if_the_client_closes(run, other, name):
    theirs = other.queue(name)

    @run
    async def _(client):
        jobs = await client.queue(name)
        await cancel_after_its_item(jobs, theirs, lambda: client._context.link.query(jobs._ask(size={}).message))

    assert (theirs.copy(), theirs.inspect()["queue"]["unfinished"]) == (["item"], 1)


def test_registrations_caches_and_stale_reads(run, name):
    @run
    async def _(client):
        shared = await client.dict(name)
        async with await shared.cached() as cache:
            async with await shared.register("a", 1):
                assert await cache.get("a") == (await shared.get.stale("a")).value == 1
            assert await cache.copy() == {}


@pytest.mark.parametrize("cancellations", [1, 2])
def test_a_cancelled_waiter_passes_its_notification_on(run, cancellations):
    @run
    async def _(client):
        condition = await client.condition(None, await client.rlock())

        async def wait():
            async with condition:
                return await condition.wait()

        first, second = asyncio.create_task(wait()), asyncio.create_task(wait())
        await asyncio.sleep(0)
        async with condition:
            assert await condition.notify() == 1
            for _ in range(cancellations):
                first.cancel()
                await asyncio.sleep(0)
        assert await second and first.cancelled()
        assert not await condition.lock.locked()


def test_a_cancelled_poll_loses_no_change(run, name):
    @run
    async def _(client):
        cell = await client.value(name)
        async with await cell.watch() as watch:
            task = asyncio.create_task(watch.poll())
            await asyncio.sleep(0)
            await cancel(task)
            await asyncio.gather(cell.add(), cell.add(), client.delete(name))
            assert [change.value async for batch in watch for change in batch] == [1, 2, None]


def test_functions_may_be_coroutines(run):
    @run
    async def _(client):
        cell = await client.value()

        async def triple(attempt):
            attempt.then(cell.set.step(3 * await attempt.read(cell.get.step())))

        await (await client.barrier(None, 1, cell.add)).wait()
        await client.transact(triple)
        assert await cell.get() == 3


def test_nothing_blocks_the_loop(run):
    @run
    async def _(client):
        shared, lock = await client.dict(), await client.lock()
        with pytest.raises(TypeError, match="event loop"):
            shared["a"] = 1
        with pytest.raises(TypeError, match="event loop"), lock:
            pass
