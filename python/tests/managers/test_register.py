# SPDX-License-Identifier: Apache-2.0
"""Managers with an address, and registered methods."""

import multiprocessing
import os
import queue
import threading

import pytest

from holdfast._core import pb
from holdfast.managers import BaseManager, DictProxy, RemoteError


@pytest.fixture(autouse=True)
def environment(endpoints, monkeypatch):
    monkeypatch.setenv("HOLDFAST_ENDPOINTS", endpoints)


def manager(address, authkey=b"key", **functions):
    class Own(BaseManager):
        pass

    for typeid, function in functions.items():
        Own.register(typeid, function)
    return Own(address, authkey)


def test_client_reaches_named_objects_until_the_shutdown(link):
    jobs = queue.Queue()
    jobs.put("first")
    with manager(("", 0), get_queue=lambda: jobs, same=lambda: jobs, new_dict=dict) as server:
        port = server.address[1]
        names = pb.Query(names={"prefix": f"python/{port}", "limit": 9})
        client = manager(("localhost", port), get_queue=None, new_dict=None, unknown=None)
        client.connect()
        server.same().put("second")
        assert [client.get_queue().get() for _ in range(2)] == ["first", "second"]
        assert repr(client.get_queue()).startswith("<AutoProxy[get_queue] object, typeid 'get_queue'")
        assert isinstance(client.new_dict(a=1), DictProxy) and not client.new_dict()
        assert link.query(names).names.objects[1].name == f"python/{port}/get_queue"
        pytest.raises(RemoteError, client.unknown)
        pytest.raises(multiprocessing.ProcessError, server.start)
        pytest.raises(multiprocessing.AuthenticationError, manager(server.address, b"other").connect)
        with pytest.raises(OSError, match="another authkey"):
            manager(server.address, b"other").start()
    assert not link.query(names).names.objects
    pytest.raises(ConnectionRefusedError, client.connect)


def test_restarted_server_finds_its_objects(name):
    items = ["initial"]

    def crash():
        server = manager(name, items=lambda: items)
        server.start()
        server.items().append("added")
        os._exit(0)

    process = multiprocessing.get_context("fork").Process(target=crash)
    process.start()
    process.join()
    with manager(name, items=lambda: items) as server:
        assert server.items()[:] == ["initial", "added"]


def test_server_uses_its_queue_directly(name):
    jobs = queue.Queue()
    server = manager(name, jobs=lambda: jobs).get_server()
    thread = threading.Thread(target=pytest.raises, args=(SystemExit, server.serve_forever), daemon=True)
    thread.start()
    jobs.put(1)
    client = manager(name, jobs=None)
    client.connect()
    assert client.jobs().get_nowait() == 1
    server.stop_event.set()
    thread.join()
    pytest.raises(ConnectionRefusedError, client.connect)


@pytest.mark.parametrize(
    ("function", "reason"),
    [
        (queue.LifoQueue, "LifoQueue is a custom class"),
        (lambda: range(1), "range is a custom class"),
        (lambda key: [], "needs arguments"),
        (lambda: [], "another object each time"),
    ],
)
def test_code_that_would_run_in_the_server_is_refused(function, reason):
    with pytest.raises(TypeError, match=f"cannot serve 'thing'.*{reason}"):
        manager(None, thing=function).start()
