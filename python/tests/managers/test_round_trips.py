# SPDX-License-Identifier: Apache-2.0
"""Iterators that read ahead, and direct and pipelined writes."""

import multiprocessing
import pickle
import queue
import threading

import pytest
from nodes import until

from holdfast._core import pb
from holdfast.managers import Manager, ShutDown, _anchor, _pipeline, _proxy, _runner

fork = multiprocessing.get_context("fork")


@pytest.fixture
def manager(endpoints):
    with Manager(endpoints=endpoints, pipeline=True) as started:
        yield started


@pytest.fixture
def requests(monkeypatch):
    sent, block = [], _runner.Runner._block
    monkeypatch.setattr(_runner.Runner, "_block", lambda self, effect: sent.append(effect) or block(self, effect))
    return sent


@pytest.fixture
def gate(manager, monkeypatch):
    """Holds the pipelined writes back until it is set."""
    opened, send = threading.Event(), _pipeline.Pipeline._send
    monkeypatch.setattr(_pipeline.Pipeline, "_send", lambda *arguments: opened.wait() and send(*arguments))
    yield opened
    opened.set()


def test_copy_of_a_sequence_needs_at_most_three_requests(manager, requests, monkeypatch):
    monkeypatch.setattr(_proxy, "FRESH_SECONDS", 60)
    for proxy in manager.list(range(200)), manager.Array("i", range(200)):
        requests.clear()
        assert list(proxy) == list(range(200))
        assert 1 <= len(requests) <= 3


def test_slow_loop_reads_the_changes_of_others(manager, link, monkeypatch):
    monkeypatch.setattr(_proxy, "FRESH_SECONDS", 1e-6)
    items = manager.list([1, 2])
    loop = iter(items)
    next(loop)
    link.call(pb.Command(list={"object": items._referent.id, "reverse": {}}))
    assert list(loop) == [1]


def test_direct_writes_are_the_commands_of_the_clients_operations(endpoints, monkeypatch):
    sent = []
    monkeypatch.setattr(_runner.Runner, "write", lambda _, data, waits=False: sent.append((data, waits)))
    with Manager(endpoints=endpoints) as manager:
        entries, items, jobs = manager.dict(), manager.list(), manager.Queue()
        keys = [None, True, -1, 1 << 70, 1.0, 1j, "é", "\udc80", (1, "a")]
        keys += [(1 << bits) - less for bits in range(65) for less in (0, 1)]
        keys += [
            each * size for each in ("x", b"x") for size in (*range(130), *range(2_040, 2_050), *range(16_360, 16_390))
        ]
        for key, value in [*zip(keys, keys, strict=True), ("proxy", [items])]:
            entries[key] = value
            items.append(value)
            jobs.put(value)
            expected = [
                entries._referent.shared.put.step(key, value)._request,
                items._referent.shared.append.step(value)._request,
                jobs._referent.shared.put.step(value)._request,
            ]
            assert sent[-3:] == [(each.message.SerializeToString(), each.waits) for each in expected]


def test_put_of_scalars_is_a_call_like_any_other(endpoints):
    with Manager(endpoints=endpoints) as manager:
        entries = manager.dict()
        for n in range(20):
            entries[n] = n
        keys, calls = iter(entries), _anchor.activity.calls
        entries["new"] = b""
        assert _anchor.activity.calls > calls
        pytest.raises(RuntimeError, next, keys)
        pickle.loads(pickle.dumps(entries.__setitem__))(0, "text")
        assert entries.copy() == {**{n: n for n in range(20)}, "new": b"", 0: "text"}
    pytest.raises(BrokenPipeError, entries.__setitem__, 0, 0)


def test_writes_are_merged_and_precede_the_next_read(manager, gate, requests):
    jobs, items, entries, elements = manager.Queue(), manager.list(), manager.dict(), manager.set()
    requests.clear()
    writes = jobs.put, items.append, lambda n: entries.__setitem__(n % 2, n), lambda n: elements.add(n % 2)
    for write in writes:
        for n in range(500):
            write(n)
    for write in writes:
        write(500)
    gate.set()
    items.append(large := bytes(1_100_000))
    assert (jobs.qsize(), jobs.get(), entries.copy(), elements.copy()) == (501, 0, {0: 500, 1: 499}, {0, 1})
    assert items[:] == [*range(501), large]
    assert len(requests) < 50


def test_writer_blocks_at_the_bound(manager, gate, monkeypatch):
    monkeypatch.setattr(_pipeline, "_PENDING_BYTES", 10_000)
    items, writes = manager.list(), manager._anchor.runner.pipeline.writes
    writer = threading.Thread(target=lambda: [items.append(n) for n in range(100)])
    writer.start()
    until(lambda: writes and writes[-1][0] is None)
    assert len(writes) < 30
    gate.set()
    writer.join()
    assert len(items) == 100


def test_error_arrives_once_at_the_next_call_and_keeps_no_lock(manager):
    jobs, lock = manager.Queue(), manager.Lock()
    jobs.shutdown()
    jobs.put(1)
    pytest.raises(ShutDown, manager.flush)
    with pytest.raises(ShutDown), lock:
        jobs.put(2)
    assert not lock.locked()


def test_bounded_queue_still_waits(manager):
    jobs = manager.Queue(1)
    jobs.put(1)
    pytest.raises(queue.Full, jobs.put_nowait, 2)


def test_writes_precede_a_child_and_its_end(manager):
    items = manager.list()
    items.append(0)
    child = fork.Process(target=lambda: items.append(len(items)))
    child.start()
    child.join()
    with fork.Pool(1) as pool:
        pool.apply(items.append, [2])
    assert items[:] == [0, 1, 2]
