# SPDX-License-Identifier: Apache-2.0
"""Caches, stale reads, registrations, and the feeds of watches."""

import multiprocessing
import random
import socket
import time

import pytest
from nodes import until

from holdfast import errors
from holdfast._api import replica
from holdfast._core import keeper, pb
from holdfast._core import watch as core_watch
from holdfast._core.session import Session


@pytest.fixture
def hasty(monkeypatch):
    monkeypatch.setattr(keeper, "_RENEW_SECONDS", 0)
    monkeypatch.setattr(core_watch, "_RENEW_SECONDS", 0)


@pytest.mark.parametrize(
    ("kind", "keys"), [("dict", [1, True, 2.0, 2, "a", None, (1,), frozenset([1])]), ("sorted_dict", "zä\U0001f600ab")]
)
def test_a_cache_has_each_write_of_its_client(client, name, monkeypatch, kind, keys):
    monkeypatch.setattr(replica, "PAGE", 2)
    shared, dice = getattr(client, kind)(name), random.Random(1)
    shared.update(dict.fromkeys(keys))
    with client.open(name).cached(timeout=60) as cache:
        for number in range(40):
            key = dice.choice(keys)
            if number == 25:
                shared.clear()
            elif dice.random() < 0.4:
                shared.remove(key)
            else:
                client.transaction(then=[shared.put.step(key, [number])])
            assert repr(cache.items()) == repr(shared.items())
            assert (cache.get(key, 0), key in cache, len(cache)) == (shared.get(key, 0), key in shared, len(shared))
    with pytest.raises(ValueError, match="closed"):
        cache.copy()


def test_a_cache_waits_only_for_its_own_writes_and_reloads_after_a_compaction(client, other, name, monkeypatch):
    shared, responses = client.dict(name), []
    monkeypatch.setattr(
        core_watch.WatchStream, "_receive", lambda self, *_: self._responses.extend(until(responses.copy))
    )
    with shared.cached(timeout=0.05) as cache:
        other.dict(name)["theirs"] = 1
        assert cache.copy() == {}
        pytest.raises(errors.ClusterUnavailableError, cache.sync)
        shared["own"] = 2
        pytest.raises(errors.ClusterUnavailableError, cache.copy)
        responses.append(pb.WatchResponse(ended={"code": pb.COMPACTED}))
        cache._timeout = 60
        assert cache.copy() == {"theirs": 1, "own": 2}


def test_a_cache_survives_a_lost_session_and_a_fork(client, other, name, end_session):
    def child():
        other.dict(name)["child"] = 1
        cache.sync()
        assert cache["child"] == 1

    with client.dict(name).cached(timeout=60) as cache:
        end_session(client)
        process = multiprocessing.get_context("fork").Process(target=child)
        process.start()
        process.join()
        cache.sync()
        assert (process.exitcode, dict(cache)) == (0, {"child": 1})


def test_the_end_of_a_cache_names_its_cause(client, name):
    shared = client.dict(name)
    small, large = shared.cached(max_bytes=1000), shared.cached()
    for _ in range(3):
        shared["a"] = bytes(500)
    assert len(small) == 1
    shared["b"] = bytes(500)
    pytest.raises(errors.ResourceExhaustedError, small.get, "a")
    pytest.raises(errors.ResourceExhaustedError, shared.cached, max_bytes=1000)
    client.list().append(shared)
    client.delete(name)
    pytest.raises(errors.ObjectDeletedError, large.get, "a")
    pytest.raises(errors.ObjectDeletedError, shared.cached)
    pytest.raises(ValueError, client.dict().cached)


def test_stale_reads_share_a_connection_and_replace_it(client, name):
    shared = client.list(name)
    shared.append(large := bytes(900_000))
    assert shared.size.stale().value == 1
    [stream] = client._context.link.stale._idle.values()
    assert all(shared.get.stale(0).value == large for _ in range(6))  # more than one window
    assert [*client._context.link.stale._idle.values()] == [stream]
    stream.wire._socket.shutdown(socket.SHUT_RDWR)
    pytest.raises(IndexError, shared.get.stale, 1)
    pytest.raises(TypeError, shared.append.stale, 1)
    client.close()
    pytest.raises(errors.ClientClosedError, shared.size.stale)


def test_a_write_that_changes_nothing_leaves_a_cache_readable(client, other, name, monkeypatch):
    shared = client.dict(name)
    with shared.cached(timeout=60) as cache:
        for key in range(5):
            other.dict(name)[key] = "theirs"
            assert not shared.put_if_absent(key, "own") and cache[key] == "theirs"
    monkeypatch.setattr(core_watch.WatchStream, "_receive", lambda self, _, seconds: time.sleep(seconds))
    with shared.cached(timeout=0.05) as cache:
        shared.setdefault(0)
        shared.replace(0, 1, expected=2)
        shared.update()
        client.transaction(then=[shared.remove.step("absent")], otherwise=[shared.clear.step()])
        assert len(cache) == 5


def test_a_cache_without_a_watch_says_so(client, name, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(core_watch.WatchStream, "_receive", lambda self, *_: self._leave())
        cache = client.dict(name).cached()
        until(lambda: cache.state == "resuming" and "connection of the watch" in str(cache.cause))
    until(lambda: cache.state == "active")


def test_a_registration_returns_when_its_key_is_free(client, other, name, end_session):
    shared, theirs = client.dict(name), other.dict(name)
    with shared.register("taken", 1) as taken, shared.register("free", 1) as free:
        theirs["taken"] = 2
        del theirs["free"]
        until(lambda: "free" in theirs and isinstance(taken.cause, errors.EntryLostError) and not taken.registered)
        end_session(client)
        until(lambda: free.registered)
        assert theirs.copy() == {"taken": 2, "free": 1} and (taken.registered, taken.state) == (False, "resuming")
        del theirs["taken"]
        until(lambda: theirs.get("taken") == 1)
        theirs["free"] = 1
    assert theirs.copy() == {"free": 1}


def test_a_registration_ends_with_its_successor_or_its_guard(client, name, end_session):
    shared = client.dict(name)
    first, second = shared.register(1, "a"), shared.guarded_by(client.lock(name + "/lock").hold()).register(1.0, "b")
    assert not first.registered
    first.close()
    assert second.registered and shared[1] == "b"
    end_session(client)
    until(lambda: second.state == "ended")
    assert (first.cause, type(second.cause)) == (None, errors.StaleTokenError)
    assert not shared.copy()


@pytest.mark.parametrize("end", ["close", "drop"])
def test_an_idle_watch_renews_its_feed_in_each_session(client, name, end_session, hasty, monkeypatch, end):
    watch, calls, submit = client.watch(name, prefix=True), [], Session.submit
    since = client._context.link.call(pb.Command(subscribe={"feed": {"name": name, "prefix": True}})).subscribed.since
    monkeypatch.setattr(Session, "submit", lambda *arguments: calls.append(submit(*arguments)))
    assert until(calls.copy)[0].result().subscribed.since == since
    end_session(client)
    until(lambda: calls[-1].session is not calls[0].session)
    assert calls[-1].result().subscribed.since == since
    if end == "close":
        watch.close()
    else:
        del watch
    assert not client._context.link.keeper.renewals


def test_a_poll_that_does_not_wait_finds_a_change_behind_reports_of_progress(client, name):
    def has_arrived(text):
        try:
            return text in watch._stream._stream.wire._socket.recv(65_536, socket.MSG_PEEK)
        except BlockingIOError:
            return False

    shared = client.dict(name)
    with shared.watch() as watch:
        watch.poll(1.1)
        until(lambda: has_arrived(b""))
        shared["key"] = "the change"
        until(lambda: has_arrived(b"the change"))
        assert [change.value for change in watch.poll(0)] == ["the change"]
