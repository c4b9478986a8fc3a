# SPDX-License-Identifier: Apache-2.0
"""Sessions that rest, with a real node. A rest lasts about 5 s, and the grace period 2 s."""

import socket
import time
from contextlib import closing

from commands import acquire, add, counter, number, opened, release
from nodes import Cluster, free_address, until

from holdfast._core import pb
from holdfast._core.heartbeat import Heartbeat
from holdfast._core.session import SessionState
from holdfast._core.wire import Route


def has_begun_a_rest(link):
    heartbeat = link.keeper._heartbeat
    return heartbeat and heartbeat.rest_end > time.monotonic() + 4


def test_only_a_session_on_which_nothing_depends_rests(connect, endpoints, name):
    holder, waiter, bound, listening, polled, idle = (connect(endpoints) for _ in range(6))
    lock, entries = opened(holder, name, lock={}), opened(bound, name + "/dict", dict={})
    holder.call(acquire(lock))
    waiter.submit(acquire(lock), waits=True)
    entry = {"key": {"text": "key"}, "value": {"text": "value"}}
    bound.call(pb.Command(dict={"object": entries, "put_if_absent": entry, "binding": {"tag": 1}}))
    listening.add_listener(lambda state: None)
    for each in listening, polled, idle:
        each.connect()

    until(lambda: polled.state and has_begun_a_rest(idle))
    heartbeat = idle.keeper._heartbeat
    until(lambda: polled.state and time.monotonic() > heartbeat._sent_at + 2.5)
    assert idle.session.state is SessionState.CONNECTED
    assert heartbeat.stream is None
    assert idle.keeper._real < heartbeat._sent_at + 2, "the session thread has woken up"
    for each in holder, waiter, bound, listening, polled:
        assert each.session._valid_from <= time.monotonic()

    holder.call(release(lock))
    until(lambda: has_begun_a_rest(holder))


def test_lock_after_a_rest_has_the_lease_of_any_other(link, name, monkeypatch):
    lock = opened(link, name, lock={})
    until(lambda: has_begun_a_rest(link))
    monkeypatch.setattr(Heartbeat, "answered", lambda *_: None)
    before = time.monotonic()
    link.call(acquire(lock))
    assert before <= link.session._valid_from <= time.monotonic()


def test_session_survives_a_silent_connection_during_a_rest(link, name):
    value, session = counter(link, name), link.session
    until(lambda: has_begun_a_rest(link))
    link.keeper._stream.send = lambda *_: None
    assert number(link.call(add(value))) == 1
    assert link.session is session


def test_silent_connection_makes_room_for_the_next_at_a_limit(connect, name, tmp_path):
    with closing(Cluster(tmp_path, 1)) as cluster:
        cluster.config.write_text(cluster.config.read_text() + "\nlimits: {sessions: 1, connections: 1}\n")
        link = connect(cluster.start().endpoints, ttl=20)
        value, session = counter(link, name), link.session
        link.keeper._stream.send = lambda *_: None
        assert number(link.call(add(value))) == 1
        assert link.session is session


def test_idle_session_waits_for_a_slow_successor_until_it_is_used(connect, endpoints, name):
    link = connect(endpoints, ttl=30)
    value, session, search = counter(link, name), link.session, link.keeper.search
    until(lambda: has_begun_a_rest(link))
    with socket.create_server(("127.0.0.1", 0)) as silent:
        successor = Route(f"127.0.0.1:{silent.getsockname()[1]}")
        search.leader, search._followers = Route(free_address()), [successor]
        search._plan[:0] = search.leader, successor
        link.keeper._stream.wire._socket.shutdown(socket.SHUT_RDWR)
        with silent.accept()[0]:
            begun = link.keeper._now
            until(lambda: link.keeper._now > begun + 1)
            assert link.keeper._stream.route == successor
            assert number(link.call(add(value))) == 1
    assert link.session is session, "the grace period ends before a third of the TTL"
