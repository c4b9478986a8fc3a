# SPDX-License-Identifier: Apache-2.0
"""The containers and cells of holdfast.Client, and the life of objects."""

import functools
import multiprocessing
import pickle
import random

import pytest
from nodes import until
from samples import Job, described, random_key, random_value

from holdfast import errors


def outcome(target, method, *arguments):
    try:
        return described(getattr(target, method)(*arguments))
    except (KeyError, IndexError, ValueError) as error:
        return next(kind for kind in (KeyError, IndexError, ValueError) if isinstance(error, kind))


def test_dict_behaves_like_a_dict(clients):
    rng, shared, model = random.Random(1), clients(pickle=True).dict(), {}
    for _ in range(300):
        key, value = random_key(rng, rng.randrange(3)), random_value(rng)
        call = rng.choice(
            [(method, key, value) for method in ("__setitem__", "__setitem__", "setdefault", "get", "pop")]
            + [(method, key) for method in ("__getitem__", "__delitem__", "__contains__", "pop")]
            + [("popitem",), ("__len__",), ("copy",), ("update", {key: value, random_key(rng): None})]
        )
        assert outcome(shared, *call) == outcome(model, *call), call
    assert (list(shared), shared.values(), shared.items()) == (list(model), list(model.values()), list(model.items()))


def test_list_behaves_like_a_list(client):
    rng, shared, model = random.Random(2), client.list(), []
    for _ in range(300):
        index, value = rng.randrange(-6, 6), rng.randrange(5)
        part = slice(rng.choice([None, index]), rng.choice([None, value]), rng.choice([None, -1, 2]))
        call = rng.choice(
            [(method, value) for method in ("append", "remove", "index", "count", "__contains__")]
            + [(method, at) for method in ("__getitem__", "__delitem__") for at in (index, part)]
            + [("insert", index, value), ("__setitem__", index, value), ("__setitem__", part, [value, 1])]
            + [("extend", range(value)), ("pop", index), ("pop",), ("sort",), ("reverse",), ("__len__",), ("copy",)]
        )
        assert outcome(shared, *call) == outcome(model, *call), call
    shared[:] = "ab"
    assert (shared.compare_and_set(0, "b", "x"), shared.compare_and_set(0, "a", "y")) == (False, True)
    assert list(reversed(shared)) == ["b", "y"]


def test_values_at_the_limit_of_depth_pass(client):
    shared = client.dict()
    for wrap in (lambda x, _: [x], lambda x, _: {"k": x}):
        for leaf in 0, bytes(5_000):
            shared["k"] = value = functools.reduce(wrap, range(29), leaf)
            assert client.transaction(then=[shared.put.step("k", value)])
            assert shared.copy() == {"k": value}


def test_conditional_writes_and_the_life_of_entries(client, other, name):
    shared = client.dict(name)
    assert [shared.replace("a", 0), shared.put_if_absent("a", None), shared.put_if_absent("a", 2)] == [
        False,
        True,
        False,
    ]
    assert [shared.replace("a", 3, expected=1), shared.replace("a", 3, expected=None)] == [False, True]
    assert [shared.remove("a", expected=None), shared.remove("a", expected=3)] == [False, True]
    other.dict(name).put("bound", 1, bound=True)
    shared.put("short", 1, ttl=0.05)
    until(lambda: shared.keys() == ["bound"])
    other.close()
    until(lambda: not shared)


@pytest.mark.parametrize("size", [10, 5_000])
def test_put_sets_the_life_of_an_entry_and_keeps_its_position(client, other, name, size):
    shared, value = client.dict(name), bytes(size)
    shared.update(dict.fromkeys(["first", "short", "bound", "last"], 0))
    other.dict(name).put("bound", value, bound=True)
    shared.put("short", value, ttl=0.05)
    shared["first"] = value
    until(lambda: shared.items() == [("first", value), ("bound", value), ("last", 0)])
    other.close()
    until(lambda: shared.keys() == ["first", "last"])


def test_large_put_returns_no_previous_value(client):
    shared = client.dict()
    shared["k"] = value = bytes(100_000)
    assert client._context.link.call(shared.put.step("k", value)._request.message).ByteSize() < 100


def test_exact_keys_are_those_of_java(client):
    shared = client.dict(exact_keys=True)
    shared.update([(1, "int"), (1.0, "float"), (True, "bool")])
    assert (shared[True], len(shared.items())) == ("bool", 3)
    with pytest.raises(errors.DecodingError):
        shared.copy()


def test_reads_of_several_pages(client):
    content = {f"k{n}": bytes([n]) * 400_000 for n in range(6)}
    plain, ordered, names, items, elements = (
        client.dict(),
        client.sorted_dict(),
        client.namespace(),
        client.queue(),
        client.set(),
    )
    plain.update(content)
    ordered.update(reversed(content.items()))
    items.put_many(content.values())
    for key, value in content.items():
        names.set(key, value)
    assert plain.copy() == names.copy() == content
    assert items.copy() == ordered.values() == list(content.values())
    assert [key for key, _ in ordered.range(reverse=True, limit=5)] == ["k5", "k4", "k3", "k2", "k1"]
    elements.update(large := {bytes([n]) * 50_000 for n in range(30)})
    assert elements.copy() == large
    numbers = client.list()
    numbers.extend([0] * 10_000)
    numbers.extend([0] * 3000 + [1])
    assert (numbers.count(0), numbers.index(1), numbers.copy()) == (13_000, 13_000, [0] * 13_000 + [1])
    assert client.array(None, "i", range(110_000))[:] == list(range(110_000))


def test_sorted_dict(client):
    shared = client.sorted_dict()
    shared.update(dict.fromkeys(["b/2", "c", "a", "b/1", "b/😀"]))
    assert list(dict(shared.range(prefix="b/"))) == ["b/1", "b/2", "b/😀"]
    assert list(dict(shared.range("b/2", "c", reverse=True))) == ["b/😀", "b/2"]
    assert shared.range("c", prefix="a") == []
    assert (shared.popitem(last=False), shared.popitem()) == (("a", None), ("c", None))


def test_set_and_namespace(client):
    shared, names = client.set(), client.namespace()
    assert (shared.add(1.0), shared.add(True), shared.update([1, (2, 3), "x", "y"])) == (True, False, 3)
    assert (shared.pop(), shared.discard("y"), shared.difference_update("xz")) == ("y", False, 1)
    assert (repr(list(shared)), len(shared), (2.0, 3) in shared) == ("[1.0, (2, 3)]", 2, True)
    shared.clear()
    assert outcome(shared, "pop") is outcome(shared, "remove", 1) is KeyError
    names.set("a", None)
    assert (names.get("a", 1), names.contains("a"), names.delete("a"), names.get("a", 1)) == (None, True, True, 1)
    with pytest.raises(AttributeError, match="namespace.set"):
        names.a = 1


def test_value_and_array(client):
    cell = client.value(None, "b", 5)
    assert (cell.add(), cell.get_and_set(9), cell.compare_and_set(8, 0), cell.compare_and_set(9, 1)) == (
        6,
        6,
        False,
        True,
    )
    with pytest.raises(OverflowError):
        cell.value = 300
    assert (cell.value, client.value(None, "O", {"a": (1,)}).get()) == (1, {"a": (1,)})
    cells = client.array(None, "d", 3)
    cells[::2] = [1, 2.5]
    assert (cells.add(1, 2), cells.get_and_set(0, 7), cells.compare_and_set(-1, 2.5, 3)) == (2, 1, True)
    assert (list(cells), len(cells), outcome(cells, "get", 3)) == ([7, 2, 3], 3, IndexError)
    assert client.array(None, "u", "a😀")[:] + client.array(None, "Q", [2**64 - 1])[:] == ["a", "😀", 2**64 - 1]


def test_names(client, name):
    table = client.locks(name + "/a")
    client.dict(name + "/b", ttl=1000)
    assert client.objects(name) == {name + "/a": "lock_table", name + "/b": "dict"}
    assert (client.open(name + "/a"), table.inspect()["kind"]) == (table, "KIND_LOCK_TABLE")
    with pytest.raises(errors.ObjectMismatchError):
        client.list(name + "/b")
    assert client.expire(name + "/b", 0.01) and client.delete(name + "/a")
    until(lambda: not client.objects(name))
    with pytest.raises(errors.NoSuchObjectError):
        client.open(name + "/a")


def test_a_nested_object_outlives_its_creator_and_its_container(clients, name):
    creator, reader = clients(pickle=True), clients(pickle=True)
    creator.dict(name)["job"] = Job(creator.value(None, "q", 7))
    creator.close()
    cell = reader.dict(name).pop("job").name
    assert cell.get() == 7
    assert (reader.drop(cell), reader.drop(cell)) == (True, False)
    with pytest.raises(errors.ObjectDeletedError):
        cell.get()


def test_a_forked_child_has_its_own_session(client, name):
    seen, lock = client.list(name), client.rlock(name + "/lock")
    with lock as hold:
        child = multiprocessing.get_context("fork").Process(
            target=lambda: seen.extend([hold.held, lock.acquire(False)])
        )
        child.start()
        child.join()
    assert seen[:] == [False, None]


@pytest.mark.parametrize(
    ("call", "error", "words"),
    [
        (lambda c: c.dict({"a": 1}), TypeError, "name of an object"),
        (lambda c: c.dict(ttl=1), ValueError, "Only a name"),
        (lambda c: c.dict().put(1, 1, ttl=0), ValueError, "ttl is 0"),
        (lambda c: c.dict().put(1, bytes(1_100_000)), errors.TooLargeError, "bytes"),
        (lambda c: c.dict().watch(), ValueError, "no name"),
        (lambda c: c.dict().guarded_by(None), TypeError, "fencing token"),
        (lambda c: c.event().wait(float("nan")), ValueError, "NaN"),
        (lambda c: c.locks()[""], ValueError, "empty"),
        (lambda c: c.list().append(c.locks()["a"]), ValueError, "its table"),
        (lambda c: pickle.dumps(c.dict()), TypeError, "Pass a name"),
        (lambda c: c.close() or c.dict(), errors.ClientClosedError, "closed"),
    ],
)
def test_mistakes_name_their_cause(client, call, error, words):
    with pytest.raises(error, match=words):
        call(client)


def test_indexes_are_checked_as_in_a_list(client):
    items, cells = client.list(), client.array(None, "i", [1, 2])
    items.extend([1, 2])
    for call in (items.pop, items.delete, items.get, cells.get, cells.add, lambda at: cells.set(at, 0)):
        pytest.raises(TypeError, call, None)
        pytest.raises(IndexError, call, 10**30)
    assert items[: 10**30] == cells[-(10**30) :] == [1, 2]
