# SPDX-License-Identifier: Apache-2.0
"""Managers with an address, and registered methods."""

import functools
import multiprocessing
import os
import queue
import threading

import pytest

from holdfast import managers
from holdfast._core import pb
from holdfast.managers import BaseManager, DictProxy, NotReplicatedWarning, RemoteError, SyncManager, _claim, _registry


@pytest.fixture(autouse=True)
def environment(endpoints, monkeypatch):
    monkeypatch.setenv("HOLDFAST_ENDPOINTS", endpoints)


def manager(address, authkey=b"key", base=BaseManager, **functions):
    class Own(base):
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


def test_second_server_is_refused_and_changes_nothing(monkeypatch):
    monkeypatch.setattr(_claim, "MARGIN_SECONDS", -60)
    items = [1]
    with manager(("127.0.0.1", 0), items=lambda: items) as first:
        with pytest.raises(OSError, match=f"runs in process {os.getpid()}"):
            manager(("127.0.0.2", first.address[1]), items=lambda: items).start()
        assert first.items()[:] == [1]


def test_replaced_server_leaves_the_objects_to_its_successor(name, link):
    with manager(name) as first:
        successor = {"key": {"text": "server"}, "value": {"text": "another"}}
        link.call(pb.Command(dict={"object": first._anchor.place.id, "put": successor}))
    assert link.call(pb.Command(delete={"name": f"python/{name}"})).decided


class Box:
    def fill(self, items):
        items.append("filled")


@pytest.mark.parametrize("address", [None, ("127.0.0.1", 0)])
def test_other_types_are_hosted_beside_replicated_ones(address):
    jobs = queue.Queue()
    functions = {"jobs": lambda: jobs, "add": lambda job: jobs.put(job), "Box": Box, "Lifo": queue.LifoQueue}
    server = manager(address, None, SyncManager, **functions)
    with pytest.warns(NotReplicatedWarning, match="jobs, add, Box, Lifo") as warnings, server:
        client = manager(server.address, None, **dict.fromkeys(functions))
        client.connect()
        client.add(1)
        assert client.jobs().get_nowait() == 1
        stored = server.list([server.Lifo()])
        assert stored[0].empty() and stored._referent
        client.Box().fill(stored)
        assert stored[1] == "filled"
    assert [each.category for each in warnings].count(NotReplicatedWarning) == 1
    assert not server._process.is_alive()


def test_manager_with_only_hosted_types_needs_no_node(monkeypatch):
    monkeypatch.delenv("HOLDFAST_ENDPOINTS")
    monkeypatch.setenv("PATH", "")
    with pytest.warns(NotReplicatedWarning), manager(("127.0.0.1", 0), Heap=queue.PriorityQueue) as server:
        client = manager(server.address, Heap=None)
        client.connect()
        assert client.Heap().empty()


def test_server_hosts_its_own_objects():
    reader, writer = multiprocessing.Pipe()

    def serve():
        jobs = queue.LifoQueue()
        with pytest.warns(NotReplicatedWarning):
            server = manager(("127.0.0.1", 0), jobs=lambda: jobs).get_server()
        jobs.put("job")
        writer.send(server.address)
        threading.Thread(target=lambda: (writer.recv(), server.stop_event.set())).start()
        server.serve_forever()

    process = multiprocessing.get_context("fork").Process(target=serve, daemon=True)
    process.start()
    client = manager(reader.recv(), jobs=None)
    client.connect()
    assert client.jobs().get_nowait() == "job"
    reader.send("stop")
    process.join()
    pytest.raises(ConnectionRefusedError, client.connect)


def test_start_calls_only_functions_that_return_a_stored_object(tmp_path):
    items, count, lazy = [[1]], 0, None

    def logs():
        print("called")
        return items

    def creates():
        nonlocal lazy
        if lazy is None:
            lazy = queue.Queue()
        return lazy

    def counts():
        nonlocal count
        count += 1
        return count

    def chooses(index=0):
        return items[index]

    def is_hosted(function):
        return _registry.resolve({"a": (function, None, None)})["a"] is _registry.HOSTED

    def loads():
        if "loaded" not in named:
            (tmp_path / "input").unlink()
            named["loaded"] = []
        return named.get("loaded")

    class Service:
        def __init__(self):
            (tmp_path / "started").touch()

    (tmp_path / "input").touch()
    named, empty, (reader, writer) = {"a": items}, queue.Queue(), multiprocessing.Pipe()
    writer.send([])
    stored = [logs, creates, chooses, loads, lambda: named.get("a"), lambda: named.setdefault("b", queue.Queue())]
    stored += [lambda: items or [], functools.partial(lambda x: x, items), functools.cache(lambda: []), dict]
    others = [counts, items.pop, lambda: items.pop(), lambda: [], lambda: count, lambda: Service()]
    others += [empty.get, lambda: empty.get(), reader.recv, lambda: reader.recv(), functools.partial(Service)]
    assert [each for each in stored + others if is_hosted(each)] == others
    assert (items, count, reader.poll(), list(tmp_path.iterdir())) == ([[1]], 0, True, [])


def test_optional_arguments_select_replicated_objects(name, link):
    lists = {"a": [1], "b": [2], "box": Box()}

    def items(key="a"):
        return lists[key]

    with manager(name, items=items) as server:
        assert link.query(pb.Query(inspect={"name": f"python/{name}/items"})).inspection.object
        client = manager(name, items=None)
        client.connect()
        client.items("a").append(3)
        client.items(key="b").append(4)
        assert (server.items()[:], server.items("b")[:]) == ([1, 3], [2, 4])
        pytest.raises(RemoteError, client.items, "c").match("KeyError")
        pytest.raises(RemoteError, client.items, "box").match("Remove the defaults")


def test_module_has_the_standard_names():
    assert set(multiprocessing.managers.__all__) <= set(managers.__all__)
    assert all(hasattr(managers, name) for name in dir(multiprocessing.managers) if not name.startswith("_"))
