# SPDX-License-Identifier: Apache-2.0
"""Objects and locks across processes, sessions and the end of the manager."""

import multiprocessing
import os
import pickle
import random
import signal
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from nodes import until

from holdfast._core import pb
from holdfast._core.call import Call
from holdfast.errors import LockLostError, ObjectDeletedError, TooLargeError
from holdfast.managers import Manager, _anchor, _values

fork = multiprocessing.get_context("fork")


@pytest.fixture
def manager(endpoints):
    with Manager(endpoints=endpoints) as started:
        yield started


@pytest.fixture
def hasty(endpoints, monkeypatch):
    """A manager whose pins do not linger, so that they hide no missing reference."""
    monkeypatch.setattr(_anchor, "LINGER_SECONDS", 0.01)
    monkeypatch.setattr(_anchor, "ROUND_SECONDS", 0.05)
    with Manager(endpoints=endpoints) as started:
        yield started


def inspect(link, id):
    try:
        return link.query(pb.Query(inspect={"object": id})).inspection
    except ObjectDeletedError:
        return None


def start(function, *arguments, context=fork):
    process = context.Process(target=function, args=arguments, daemon=True)
    process.start()
    return process


def exit_code(process):
    process.join()
    return process.exitcode


def await_unpinning(manager, link):
    probe = manager.Event()._referent.id
    until(lambda: not inspect(link, probe))


@pytest.mark.parametrize("method", ["fork", "spawn", "forkserver"])
def test_child_uses_proxies_that_its_parent_has_dropped(manager, method):
    results = manager.list()
    assert exit_code(start(results.extend, manager.list([1, 2]), context=multiprocessing.get_context(method))) == 0
    assert results[:] == [1, 2]


def test_child_keeps_an_inherited_proxy(hasty, link):
    proxies, go = [hasty.list([1])], hasty.Event()
    child = start(lambda: go.wait() and proxies[0].pop())
    until(lambda: inspect(link, hasty._anchor.place.id).dict.size == 5)  # two pins of each process, and "started"
    proxies.clear()
    await_unpinning(hasty, link)
    go.set()
    assert exit_code(child) == 0


@pytest.mark.parametrize("extra", [1, 1j, bytes(1_100_000)], ids=["plain", "pickle", "pieces"])
@pytest.mark.parametrize(("kind", "store", "take"), [("list", "append", "pop"), ("Queue", "put", "get")])
def test_nested_object_exists_until_its_last_proxy_is_gone(hasty, link, extra, kind, store, take):
    container = getattr(hasty, kind)()
    assert exit_code(start(lambda: getattr(container, store)((hasty.list([7]), extra)))) == 0
    await_unpinning(hasty, link)
    inner, found = getattr(container, take)()
    await_unpinning(hasty, link)
    assert (inner[:], found) == ([7], extra)
    id = inner._referent.id
    del inner
    until(lambda: not inspect(link, id))


def test_exit_during_a_round_leaves_no_pin(hasty, link):
    def leave():
        anchor, written = hasty._anchor, threading.Event()
        write = anchor._write

        def pause(objects, seconds):
            write(objects, seconds)
            written.set()
            anchor.ended.wait()

        anchor._write = pause
        written.wait()

    proxies = [hasty.list()]
    assert exit_code(start(leave)) == 0
    id = proxies.pop()._referent.id
    until(lambda: not inspect(link, id))


def test_large_value_is_read_again_if_it_is_replaced(manager, monkeypatch):
    old, new = (random.Random(seed).randbytes(1_200_000) for seed in (1, 2))
    shared, joined = manager.dict(), _values._joined

    def replace_first(*arguments):
        monkeypatch.undo()
        shared["k"] = new
        return joined(*arguments)

    for read in (lambda: shared["k"], lambda: shared.values()[0]):
        shared["k"] = old
        monkeypatch.setattr(_values, "_joined", replace_first)
        assert read() == new


def test_value_may_have_more_proxies_than_a_command(manager):
    many = [manager.list([1])] * 4_200
    assert manager.Value("O", many).value[-1][:] == manager.list(many)[4_199][:] == [1]


def test_value_above_the_limit_changes_nothing(manager, monkeypatch):
    monkeypatch.setattr(_values, "MAX_VALUE_BYTES", 2 << 20)
    shared = manager.list()
    with pytest.raises(TooLargeError, match="at most"):
        shared.extend([1, bytes(3 << 20)])
    assert not shared


def test_shutdown_deletes_objects_and_ends_waits(manager, link):
    queue = manager.Queue()
    id, pickled = queue._referent.id, pickle.dumps(queue)
    child = start(pytest.raises, EOFError, queue.get)
    until(lambda: inspect(link, id).queue.getters.total)
    manager.shutdown()
    assert exit_code(child) == 0
    assert not inspect(link, id)
    for proxy in (queue, pickle.loads(pickled)):
        with pytest.raises(BrokenPipeError, match="has shut down"):
            proxy.qsize()
        proxy._referent.anchor.end()


def test_objects_outlive_their_creator_until_no_process_keeps_them(endpoints, link):
    reader, writer = fork.Pipe()

    def create():
        shared = Manager(endpoints=endpoints, keep=6).list([1])
        writer.send(shared)
        signal.pause()

    creator = start(create)
    shared = reader.recv()
    assert shared[:] == [1]
    creator.kill()
    assert not shared._referent.anchor.ended.wait(7)
    assert shared[:] == [1]
    id = shared._referent.id
    del shared
    until(lambda: not inspect(link, id))


def test_lost_session_keeps_objects_and_fences_the_holder(endpoints, link):
    reader, writer = fork.Pipe()

    def freeze():
        manager = Manager(endpoints=endpoints, auto_release=True, ttl=2)
        lock, shared = manager.Lock(), manager.list([1])
        lock.acquire()
        writer.send(lock._referent.id)
        os.kill(os.getpid(), signal.SIGSTOP)
        pytest.raises(LockLostError, shared.append, 2)
        pytest.raises(LockLostError, shared.append, 2)
        pytest.raises(LockLostError, lock.release)
        shared.append(3)
        assert shared[:] == [1, 3]

    child = start(freeze)
    id = reader.recv()
    until(lambda: not inspect(link, id).lock.held)
    os.kill(child.pid, signal.SIGCONT)
    assert exit_code(child) == 0


def test_lock_outlives_its_holder_and_anyone_releases_it(manager):
    lock = manager.Lock()
    assert exit_code(start(lock.acquire)) == 0
    assert lock.locked()
    lock.release()
    assert not lock.locked()


def test_auto_release_lets_only_the_holding_process_release(endpoints):
    with Manager(endpoints=endpoints, auto_release=True) as manager, ThreadPoolExecutor() as threads:
        lock = manager.Lock()
        assert exit_code(start(lock.acquire)) == 0
        assert lock.acquire(timeout=60)
        assert exit_code(start(pytest.raises, RuntimeError, lock.release)) == 0
        threads.submit(lock.release).result()
        assert not lock.locked()


@pytest.mark.parametrize("shuts_down", [False, True])
def test_item_returns_if_an_interrupt_arrives_with_it(manager, monkeypatch, shuts_down):
    queue, wait = manager.Queue(), Call.wait
    queue.put("item")
    queue.put("next")
    if shuts_down:
        queue.shutdown()

    def interrupted(call, *timeout):
        done = wait(call, *timeout)
        if threading.current_thread() is threading.main_thread():
            monkeypatch.undo()
            raise KeyboardInterrupt
        return done

    monkeypatch.setattr(Call, "wait", interrupted)
    pytest.raises(KeyboardInterrupt, queue.get)
    assert [queue.get_nowait(), queue.get_nowait()] == ["item", "next"]
    queue.task_done()
    queue.task_done()
    queue.join()


def test_pickle_has_no_credentials(endpoints):
    with Manager(endpoints=endpoints, token="very-secret") as manager:
        assert b"very-secret" not in pickle.dumps(manager.list())


def test_stored_end_of_a_pipe_works_until_it_is_removed(hasty):
    near, far = fork.Pipe()
    peers = hasty.dict(a=far, b=(1j, far))
    far.close()
    peers["a"].send(1)
    assert exit_code(start(lambda: peers["a"].send(2))) == 0
    peers["b"][1].send(3)
    peers.pop("b")[1].send(4)
    del peers["a"]
    assert [near.recv() for _ in range(4)] == [1, 2, 3, 4]
    pytest.raises(EOFError, near.recv)


def test_stored_end_of_a_pipe_ends_with_its_writer(manager):
    peers = manager.list()
    assert exit_code(start(peers.extend, fork.Pipe())) == 0
    with pytest.raises(OSError, match="process that stored it has ended"):
        peers[0]


def test_child_of_a_crashed_writer_does_not_block_the_readers_of_its_pipe(manager):
    peers, done = manager.list(), manager.Event()

    def crash():
        peers.extend(fork.Pipe())
        if not os.fork():
            done.wait(600)
        os._exit(0)

    assert exit_code(start(crash)) == 0
    pytest.raises(ConnectionRefusedError, peers.__getitem__, 0)
    done.set()


def test_condition_accepts_a_lock_that_another_process_has_acquired(manager):
    condition = manager.Condition(manager.Lock())
    pytest.raises(RuntimeError, condition.notify)
    assert exit_code(start(condition.acquire)) == 0
    assert not condition.wait(0)
    condition.release()
