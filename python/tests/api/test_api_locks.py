# SPDX-License-Identifier: Apache-2.0
"""Locks and the other objects that coordinate threads."""

import signal
import threading

import pytest
from nodes import until

from holdfast import errors

LOCKS = {
    "lock": lambda client, name: client.lock(name),
    "rlock": lambda client, name: client.rlock(name),
    "key": lambda client, name: client.locks(name)["key"],
    "write": lambda client, name: client.read_write_lock(name).write,
}
each_lock = pytest.mark.parametrize("opened", LOCKS.values(), ids=LOCKS)


def waiters(shared, kind="lock"):
    return shared.inspect()[kind]["waiters"]["total"]


@each_lock
def test_a_hold_excludes_others_and_fences_writes(client, other, name, opened):
    mine, theirs = opened(client, name), opened(other, name)
    with mine as hold:
        guarded = other.value().guarded_by(hold.guard)
        assert (guarded.add(), theirs.acquire(False), theirs.locked(), hold.lease_left) == (1, None, True, None)
        until(lambda: hold.held)
        with pytest.raises(TimeoutError):
            theirs.hold(0.01)
        with pytest.raises(errors.NotHeldError):
            theirs.release()
    with pytest.raises(errors.StaleTokenError):
        guarded.add()
    assert not hold.held and not mine.locked()
    assert theirs.acquire().token > hold.token


@each_lock
def test_a_lost_lock_has_its_own_exception(client, other, name, opened, end_session):
    lock = opened(client, name)
    for lose in (opened(other, name).force_release, lambda: end_session(client), lambda: other.delete(name)):
        with pytest.raises(errors.LockLostError), lock:
            lose()
        with pytest.raises(errors.NotHeldError):
            lock.release()


def test_a_late_release_leaves_the_hold_of_another_thread(client, threads):
    lock = client.lock()
    hold = lock.acquire(lease=1000)
    assert 800 < hold.lease_left < 1000
    hold.extend(0.01)
    later = threads.submit(lock.acquire).result()
    assert not hold.held
    with pytest.raises(errors.LockLostError):
        lock.release()
    later.release()


def test_holds_whose_leases_have_ended_are_forgotten(client):
    table = client.locks()
    kept = table["kept"].acquire()
    for batch in range(10):
        client.transaction(then=[table[f"{batch}/{n}"].hold.step(lease=1e-6) for n in range(128)])
    assert client._context.grants._count < 1024
    table["kept"].release()
    assert not kept.held


def test_who_may_release(client, other, name, threads):
    lock, rlock = client.lock(), client.rlock()
    with lock:
        threads.submit(lock.release).result()
        lock.acquire()
    with rlock as outer:
        with rlock as inner:
            assert inner.token == outer.token
            assert isinstance(threads.submit(rlock.release).exception(), errors.NotHeldError)
            inner.release()
        assert threads.submit(rlock.acquire, False).result() is None
    assert not lock.locked() and not rlock.locked()
    other.lock(name, owned=False).acquire()
    other.close()
    client.open(name).release()


def test_readers_share_and_cannot_upgrade(client, other, name):
    mine, theirs = client.read_write_lock(name), other.read_write_lock(name)
    with mine.read, theirs.read, pytest.raises(errors.DeadlockError):
        assert mine.read.locked() and not mine.write.locked()
        mine.write.acquire()


def test_several_locks_are_acquired_all_or_none(client, other, name):
    mine, theirs = client.locks(name), other.locks(name)
    with theirs["b"], pytest.raises(TimeoutError):
        client.lock_all(mine["b"], mine["a"], timeout=0)
    assert not mine["a"].locked()
    with pytest.raises(errors.LockLostError), client.lock_all(mine["b"], mine["a"], mine["b"]) as group:
        assert group[mine["a"]].token < group[mine["b"]].token
        theirs["a"].force_release()
    assert not mine["b"].locked()


def test_an_interrupted_acquire_holds_nothing(client, other, name, threads):
    lock, theirs, main = client.lock(name), other.lock(name), threading.get_ident()
    earlier = signal.signal(signal.SIGUSR1, signal.default_int_handler)
    with theirs, pytest.raises(KeyboardInterrupt):
        threads.submit(lambda: until(lambda: waiters(theirs)) and signal.pthread_kill(main, signal.SIGUSR1))
        lock.acquire()
    signal.signal(signal.SIGUSR1, earlier)
    until(lambda: not lock.locked())


def test_a_condition_renews_the_token_of_all_holds(client, other, name, threads):
    condition, cell = client.condition(name, client.rlock(name + "/lock")), client.value()

    def produce():
        theirs = other.open(name)
        with theirs:
            cell.set(5)
            return theirs.notify_all()

    with condition as hold, condition:
        first, guarded = hold.token, cell.guarded_by(hold)
        assert condition.wait_for(cell.get, 0.01) == 0
        notified = threads.submit(produce)
        assert (condition.wait_for(cell.get), notified.result(), guarded.add()) == (5, 1, 6)
        assert hold.token > first
    with pytest.raises(errors.NotHeldError):
        condition.notify()


def test_permits_of_a_lost_session_return_once(client, name, end_session):
    semaphore = client.semaphore(name, 3)
    with pytest.raises(errors.LockLostError), semaphore:
        assert not semaphore.acquire(timeout=0.01, permits=3)
        assert semaphore.drain() == 2
        semaphore.release(2)
        end_session(client)
    assert semaphore.available() == 3
    with pytest.raises(errors.OverReleaseError):
        client.semaphore(bounded=True).release()


def test_event_latch_and_rate_limiter(client, threads):
    event, latch, limiter = client.event(), client.latch(None, 1), client.rate_limiter(None, 2, 3600)
    assert not any([event.wait(0), event.is_set(), latch.wait(-1), latch.try_set_count(2)])
    waits = [threads.submit(each.wait) for each in (event, latch)]
    event.set()
    latch.count_down()
    assert [each.result() for each in waits] + [event.is_set(), latch.count()] == [True, True, True, 0]
    assert [limiter.acquire(2), limiter.acquire(timeout=1), limiter.acquire(key="other")] == [True, False, True]
    assert 1600 < limiter.reserve().delay <= 1800


def test_barrier_runs_its_action_and_breaks(client, threads):
    rounds = ["only one"]
    barrier = client.barrier(None, 2, rounds.pop)
    assert (sorted(threads.map(barrier.wait, [None, None])), rounds) == ([0, 1], [])
    first = threads.submit(barrier.wait)
    until(barrier.waiting)
    with pytest.raises(IndexError):
        barrier.wait()
    assert isinstance(first.exception(), threading.BrokenBarrierError)
    barrier.reset()
    assert not barrier.is_broken()
    with pytest.raises(threading.BrokenBarrierError):
        barrier.wait(0.01)


def test_a_new_rate_applies_to_a_limiter_in_use(client, other, name):
    limiter = client.rate_limiter(name, 1, 3600)
    assert limiter.acquire() and not limiter.acquire(timeout=60)
    other.rate_limiter(name, 1, 3600).set_rate(1000)
    assert limiter.acquire(2, timeout=60) and client.rate_limiter(name, 1, 3600) == limiter
    pytest.raises(ValueError, limiter.set_rate, 0)


def test_election(client, other, name, threads):
    mine, theirs = client.election(name), other.election(name)
    with mine.campaign("a") as term:
        assert term.is_leader and not term.wait_lost(0)
        term.proclaim("b")
        assert (theirs.leader().value, theirs.leader().token) == ("b", term.token)
        with pytest.raises(TimeoutError):
            theirs.campaign("c", 0)
        following = threads.submit(theirs.campaign, "c")
        assert theirs.depose() and term.wait_lost()
        with pytest.raises(errors.StaleTokenError):
            client.value().guarded_by(term).add()
    following.result().resign()
    assert mine.leader() is None


def test_holds_deliveries_and_watches_survive_the_leader(clients, cluster, name):
    client = clients(cluster.endpoints)
    counter, jobs = client.value(name), client.queue()
    jobs.put("job")
    with counter.watch() as watch, client.lock() as hold, jobs.receive():
        counter.add()
        assert [change.value for change in watch.poll()] == [1]
        cluster.leader().kill()
        counter.guarded_by(hold).add()
        assert [change.value for change in watch.poll()] == [2]
    assert jobs.join(0)
