# SPDX-License-Identifier: Apache-2.0
"""Clients whose leader still expects other sessions."""

import time

import pytest
from nodes import until

from holdfast._core.heartbeat import Heartbeat
from holdfast._core.keeper import Keeper

LONG = 600_000


@pytest.fixture
def deferring(clients, monkeypatch):
    """Creates a client whose Welcome has a deferral."""
    welcomed = Keeper._welcomed

    def create(millis):
        def with_deferral(keeper, stream, welcome):
            welcome.defer_millis = millis
            welcomed(keeper, stream, welcome)

        monkeypatch.setattr(Keeper, "_welcomed", with_deferral)
        return clients(ttl=60)

    return create


def test_checks_and_the_second_connection_follow_the_deferral(deferring, name):
    begun = time.monotonic()
    shared = deferring(3_000).dict(name)
    with shared.register("key", 1) as registration:
        keeper = registration._keeper
        del shared["key"]
        until(lambda: keeper._heartbeat.stream or "key" in shared)
        assert time.monotonic() >= begun + 3
        until(lambda: keeper._heartbeat.stream and "key" in shared)


def test_late_keep_alive_opens_the_second_connection_only_during_a_call(deferring, name, monkeypatch):
    client = deferring(LONG)
    event = client.event(name)
    with client.dict(name + "/dict").register("key", 1) as registration:
        heartbeat = registration._keeper._heartbeat
        monkeypatch.setattr(Heartbeat, "is_silent", lambda *_: False)
        monkeypatch.setattr(Heartbeat, "answered", lambda *_: None)
        begun = time.monotonic()
        until(lambda: heartbeat._sent_at > begun + 1.5)
        assert heartbeat.stream is None
        assert not event.wait(1.5)
        assert heartbeat.stream is not None
