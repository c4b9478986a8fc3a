# SPDX-License-Identifier: Apache-2.0
"""Fixtures for the tests of holdfast.Client."""

import contextlib
from concurrent.futures import ThreadPoolExecutor

import pytest
from nodes import admin, until

import holdfast
from holdfast._core import pb
from holdfast._core.settings import Settings


@pytest.fixture
def threads():
    with ThreadPoolExecutor(4) as pool:
        yield pool


@pytest.fixture
def clients(endpoints, threads):
    """Creates clients. They are closed before the threads are joined, which ends the waits of a failed test."""
    with contextlib.ExitStack() as stack:
        yield lambda at=endpoints, **options: stack.enter_context(holdfast.Client(at, connect_timeout=60, **options))


@pytest.fixture
def client(clients):
    return clients()


@pytest.fixture
def other(clients):
    return clients()


@pytest.fixture
def end_session(endpoints):
    def end(client):
        session = client.session_id
        admin(Settings.of(endpoints), "EndSession", pb.EndSessionRequest(session=session), pb.EndSessionResponse)
        until(lambda: client.session_id != session)

    return end
