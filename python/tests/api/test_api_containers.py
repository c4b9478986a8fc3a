# SPDX-License-Identifier: Apache-2.0
"""The containers as instances of `collections.abc`, and their compound operations."""

import asyncio
import logging
import operator
import random
from collections import abc

import pytest

import holdfast.aio
from holdfast import errors


def test_containers_have_each_method_and_keep_their_identity(client, name):
    for shared, kind, base in [
        (client.dict(), holdfast.Dict, abc.MutableMapping),
        (client.sorted_dict(), holdfast.SortedDict, abc.MutableMapping),
        (client.dict(name).cached(), holdfast.CachedDict, abc.Mapping),
        (client.list(), holdfast.List, abc.MutableSequence),
        (client.set(), holdfast.Set, abc.MutableSet),
        (client.array(None, "i", 0), holdfast.Array, abc.Sequence),
    ]:
        assert isinstance(shared, base) and type(shared) is kind
        methods = {each for each in dir(base) if callable(getattr(base, each))} - {"_hash", "_from_iterable"}
        assert methods <= set(dir(kind))
        assert shared in {shared} and not shared and shared not in ({}, [], set(), client.dict())
    items = same = client.list()
    items += [1, 2]
    cells = client.array(None, "i", [1, 2, 1])
    assert (list(same), cells.index(1, 1), cells.count(1), 2 in cells) == ([1, 2], 2, 2, True)


def test_a_dict_of_asyncio_is_no_mapping(endpoints):
    async def main():
        async with holdfast.aio.Client(endpoints, connect_timeout=60) as client:
            shared = await client.dict()
            assert not isinstance(shared, abc.Mapping)
            assert logging.LogRecord("", 0, "", 0, "%r", (shared,), None).getMessage() == repr(shared)

    asyncio.run(main())


def test_the_operators_of_a_set_are_those_of_python(client):
    shared, model, dice = client.set(), set(), random.Random(1)
    for change in [operator.ior, operator.ixor, operator.iand, operator.isub] * 3:
        other = set(dice.sample(range(5), 3))
        assert change(shared, other) is shared and shared.copy() == change(model, other)
        assert shared.isdisjoint(other) == model.isdisjoint(other)
        for read in (operator.le, operator.lt, operator.and_, operator.or_, operator.xor, operator.sub):
            assert (read(shared, other), read(other, shared)) == (read(model, other), read(other, model))


def test_compute_and_merge_lose_no_update(client, threads):
    shared = client.dict()
    assert sorted(threads.map(lambda _: shared.merge("n", 1, operator.add), range(12))) == list(range(1, 13))
    assert shared.compute("none", lambda old: old) is None and shared.compute("none", repr, 0) == "None"
    assert shared.compute("none", lambda _: holdfast.ABSENT) is holdfast.ABSENT
    with client.lock() as hold:
        guarded = shared.guarded_by(hold)
    pytest.raises(errors.StaleTokenError, guarded.compute, "n", str)
    pytest.raises(ZeroDivisionError, shared.merge, "n", 0, operator.truediv)
    assert shared.copy() == {"n": 12}


def test_watches_continue_the_baselines_of_a_set_and_a_prefix(client, name):
    members = client.set(name + "/set")
    members.add(1)
    (elements, first), (names, second) = members.baseline(), client.baseline(name)
    members.add(2)
    client.event(name + "/event")
    assert (elements, names) == ({1}, {members.name: "set"})
    assert [each.key for each in members.watch(after=first).poll()] == [2]
    stored = str(client.watch(name, prefix=True, after=second).poll().position)
    assert [each.type for each in client.watch(name, prefix=True, after=stored).poll()] == ["created"]
