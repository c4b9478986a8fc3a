# SPDX-License-Identifier: Apache-2.0
"""A real node answers late, and the client can open no new connection. The former one keeps the session."""

import math
import time
from collections import deque
from types import SimpleNamespace

import pytest
from commands import acquire, add, counter, number, opened, release
from nodes import until

from holdfast._core import heartbeat, keeper, pb
from holdfast._core.session import Session, SessionState
from holdfast._core.wire import Route
from holdfast.errors import SessionLostError


class SlowNetwork:
    """Delays the bytes that arrive on the session's connection by `seconds`, and fails all new connections."""

    def __init__(self, link, monkeypatch):
        link.connect()
        self.seconds, self.attempts = 0, 0
        self._late, self._read = deque(), link.keeper._stream.wire.read
        monkeypatch.setattr(keeper, "Stream", self._attempt)
        monkeypatch.setattr(heartbeat, "Stream", self._fail)
        monkeypatch.setattr(heartbeat.Heartbeat, "serve", lambda self, now: self.close())
        monkeypatch.setattr(keeper.Keeper, "_may_lend", lambda *_: False)
        link.keeper._stream.wire.read = self._read_late

    def _attempt(self, *_):
        self.attempts += 1
        self._fail()

    def _fail(self, *_):
        raise OSError("unreachable")

    def _read_late(self, *limit):
        if data := self._read(*limit):
            self._late.append((time.monotonic(), data))
        due = b""
        while self._late and time.monotonic() >= self._late[0][0] + self.seconds:
            due += self._late.popleft()[1]
        return due

    def stall(self):
        """Returns when the client has left its connection."""
        self.seconds, before = math.inf, self.attempts
        until(lambda: self.attempts > before)


def test_holder_keeps_its_lock_beyond_its_ttl(connect, endpoints, name, monkeypatch):
    link = connect(endpoints, ttl=8)
    lock, session = opened(link, name, lock={}), link.session
    link.call(acquire(lock))
    network = SlowNetwork(link, monkeypatch)

    network.stall()
    network.seconds, end = 2, time.monotonic() + 8
    until(lambda: session._valid_from > end or session.ended)

    network.seconds = 0
    link.call(release(lock))
    assert link.session is session


def test_result_on_the_former_connection_arrives_once(link, name, monkeypatch):
    value, network = counter(link, name), SlowNetwork(link, monkeypatch)
    for expected in 1, 3:
        network.seconds = math.inf
        early = link.submit(add(value))
        network.stall()
        late = link.submit(add(value))
        network.seconds = 0
        assert [number(call.result()) for call in (early, late)] == [expected, expected + 1]
    until(lambda: link.state is SessionState.CONNECTED)


def test_late_answer_begins_no_rest(link, monkeypatch):
    network = SlowNetwork(link, monkeypatch)
    former = until(lambda: (now := link.keeper._heartbeat) and now.rest_end and now)
    starts, confirmed = [], link.session.confirmed
    monkeypatch.setattr(link.session, "confirmed", lambda at: starts.append(at - time.monotonic()) or confirmed(at))

    network.stall()
    network.seconds = 0

    assert until(lambda: starts)[0] < 0
    assert link.keeper._heartbeat is former


@pytest.mark.parametrize(("leader", "returns"), [("", True), ("another", False)])
def test_client_returns_unless_a_node_reports_another_leader(connect, endpoints, name, monkeypatch, leader, returns):
    link = connect(endpoints, ttl=5)
    value, network = counter(link, name), SlowNetwork(link, monkeypatch)
    network.stall()
    call, serve = link.submit(add(value)), link.keeper._former.serve

    def redirected():
        link.keeper._former.serve = serve
        link.keeper._redirected(Route(endpoints), pb.NotLeader(leader=leader))
        network.seconds = 0

    link.keeper._former.serve = redirected
    if returns:
        assert number(call.result()) == 1
    else:
        with pytest.raises(SessionLostError):
            call.result()


@pytest.mark.parametrize(("last_answer", "is_dropped"), [(1.4, True), (0.5, False)])
def test_connection_is_dropped_only_while_the_other_one_answers(last_answer, is_dropped):
    session, welcome = Session(lambda: None, []), pb.Welcome(ttl_millis=10_000, grace_millis=2_000, sends_notices=True)
    session.welcomed(welcome, 0)
    timers = heartbeat.Heartbeat(None, session, SimpleNamespace(route=Route("a:1")), welcome, 0)
    timers.answered_at = last_answer
    assert timers.is_dropped(1.6) == is_dropped
