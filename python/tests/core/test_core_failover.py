# SPDX-License-Identifier: Apache-2.0
import math
import signal
import socket
import time
from contextlib import closing

import pytest
from commands import acquire, add, counter, get, number, opened, release
from nodes import until

from holdfast._core import keeper, pb, stale
from holdfast._core.heartbeat import Heartbeat
from holdfast._core.stream import Stream
from holdfast._core.watch import WatchStream
from holdfast._core.wire import Route


def watch(link, name):
    revision = link.call(pb.Command(subscribe={"feed": {"name": name}})).revision
    return closing(WatchStream(link, pb.StartWatch(feed={"name": name}, after=revision)))


def events(stream, count):
    found = []
    while len(found) < count:
        found += [event for batch in stream.next().batches for event in batch.events]
    return found


def test_watch_joins_fragments(link, name):
    shared = opened(link, name, dict={})
    entries = [{"key": {"integer": key}, "value": {"binary": bytes([key]) * 900_000}} for key in range(2)]
    with watch(link, name) as stream:
        link.call(pb.Command(dict={"object": shared, "update": {"entries": entries}}))
        assert [event.put for event in events(stream, 2)] == [pb.EntryPut(**entry) for entry in entries]
    assert stream.next() is None


def test_running_watch_outlasts_a_node_with_too_many_watches(link, name):
    value = counter(link, name)
    with watch(link, name) as stream:
        link.call(add(value))
        events(stream, 1)
        stream._responses.append(pb.WatchResponse(ended={"code": pb.RESOURCE_EXHAUSTED}))
        link.call(add(value))
        assert events(stream, 1)[0].value.integer == 2


@pytest.mark.parametrize(("balancer", "returns"), [("lb:1", True), ("", False)])
def test_watch_that_was_served_returns_to_its_first_route_behind_a_balancer(link, name, monkeypatch, balancer, returns):
    value, search = counter(link, name), link.keeper.search
    routes = [Route(*search.leader) for _ in range(9)]  # equal, so that each one serves
    monkeypatch.setattr(search, "balancer", lambda: balancer)
    monkeypatch.setattr(search, "for_watches", lambda: routes)
    with watch(link, name) as stream:
        link.call(add(value))
        events(stream, 1)
        stream._leave()
        stream._open()
        assert (stream._stream.route is routes[0]) == returns


def test_search_gets_the_round_trip_of_the_keep_alives(connect, endpoints, name, monkeypatch):
    answered = Heartbeat.answered
    monkeypatch.setattr(Heartbeat, "answered", lambda *arguments: time.sleep(0.05) or answered(*arguments))
    begun, link = time.monotonic(), connect(endpoints)
    value = counter(link, name)
    until(lambda: (heartbeat := link.keeper._heartbeat) and heartbeat.round_trip < math.inf)
    link.keeper._stream.wire._socket.shutdown(socket.SHUT_RDWR)
    link.call(add(value))
    assert 0.05 <= link.keeper.search.round_trip <= time.monotonic() - begun


def test_one_reachable_follower_is_enough(cluster, connect, name, monkeypatch):
    leader = cluster.leader()
    follower = next(node.address for node in cluster.nodes if node is not leader)

    def only_to_follower(settings, route, *more):
        if route.entry != follower:
            raise OSError("unreachable")
        return Stream(settings, route, *more)

    monkeypatch.setattr(keeper, "Stream", only_to_follower)
    link = connect(follower)
    link.add_listener(lambda state: None)  # a session that rests has no second connection
    assert number(link.call(add(counter(link, name)))) == 1
    until(lambda: (heartbeat := link.keeper._heartbeat) and heartbeat._own_answer_at > 0)


def test_attempt_outlasts_its_limit_while_bytes_arrive(link, name, monkeypatch):
    def slow(*arguments):
        attempts.append(stream := Stream(*arguments))
        read, end = stream.wire.read, time.monotonic() + 0.8
        stream.wire.read = lambda *limit: read(*limit) if time.monotonic() > end else time.sleep(0.05) or read(1)
        return stream

    def resumes_with_one_attempt():
        attempts.clear()
        link.keeper._stream.wire._socket.shutdown(socket.SHUT_RDWR)
        link.call(add(value))
        return len(attempts) == 1

    attempts, value = [], counter(link, name)
    monkeypatch.setattr(keeper, "Stream", slow)
    assert any(resumes_with_one_attempt() for _ in range(5))  # a busy node can be silent for a whole limit


def test_stale_read_uses_a_relay_after_a_balancer_has_failed(endpoints, connect, name, monkeypatch):
    def only_relays(settings, route, *more):
        if not route.relay:
            raise OSError("unreachable")
        return Stream(settings, route, *more)

    link = connect(endpoints.replace("127.0.0.1", "localhost"))
    value = counter(link, name)
    link.call(add(value))
    monkeypatch.setattr(stale, "Stream", only_relays)
    until(lambda: number(link.stale.read(get(value)).answer) == 1)


def test_watch_follows_its_session_from_a_frozen_leader(cluster, connect, name, monkeypatch):
    monkeypatch.setattr("holdfast._core.watch._SILENT_SECONDS", float("inf"))
    leader = cluster.leader()
    link = connect(leader.address)
    value = counter(link, name)
    with watch(link, name) as stream:
        link.call(add(value))
        events(stream, 1)
        leader.process.send_signal(signal.SIGSTOP)
        try:
            link.call(add(value))
            until(lambda: (response := stream.next(0.1)) and response.batches, seconds=30)
        finally:
            leader.process.send_signal(signal.SIGCONT)


@pytest.mark.parametrize("fault", ["freeze", "kill"])
def test_calls_waits_and_watches_continue_after_a_fault_of_the_leader(cluster, connect, name, fault):
    leader = cluster.leader()
    link, process = connect(leader.address), leader.process
    value, lock = counter(link, name), opened(link, name + "/lock", lock={})
    token = link.call(acquire(lock)).lock.acquired.token
    wait = link.submit(acquire(lock), waits=True)
    with watch(link, name) as stream:
        calls = [link.submit(add(value))]
        seen = events(stream, 1)
        calls += [link.submit(add(value)) for _ in range(299)]
        try:
            leader.kill() if fault == "kill" else process.send_signal(signal.SIGSTOP)
            calls += [link.submit(add(value)) for _ in range(100)]
            assert [number(call.result()) for call in calls] == list(range(1, 401))
            assert [event.value.integer for event in seen + events(stream, 399)] == list(range(1, 401))
        finally:
            process.send_signal(signal.SIGCONT)
    assert not wait.done()
    link.call(release(lock))
    assert wait.result().lock.acquired.token > token


def test_one_node_without_a_leader_answers_stale_reads(cluster, connect, name):
    link = connect(cluster.endpoints)
    link.call(add(value := counter(link, name)))
    leader = cluster.leader()
    others = [node.process for node in cluster.nodes if node is not leader]
    try:
        for process in others:
            process.send_signal(signal.SIGSTOP)
        until(lambda: not leader.status().serving)
        assert [number(link.stale.read(get(value)).answer) for _ in range(3)] == [1] * 3
    finally:
        for process in others:
            process.send_signal(signal.SIGCONT)
