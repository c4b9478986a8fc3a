# SPDX-License-Identifier: Apache-2.0
"""Clients whose leader still expects other sessions."""

import time

import pytest
from nodes import until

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


@pytest.mark.parametrize("is_result", [False, True])
def test_large_value_opens_the_second_connection(other, deferring, name, is_result):
    large = bytes(20_000)
    other.dict(name)["theirs"] = large
    shared = deferring(LONG).dict(name)
    with shared.register("key", 1) as registration:
        if is_result:
            assert shared["theirs"] == large
        else:
            shared["ours"] = large
        until(lambda: registration._keeper._heartbeat.stream, seconds=30)
