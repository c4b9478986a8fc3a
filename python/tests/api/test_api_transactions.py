# SPDX-License-Identifier: Apache-2.0
"""Transactions and watches."""

import dataclasses
import pickle
import random

import pytest

import holdfast
from holdfast import errors


def test_conditions_select_the_branch(client):
    seats, sold = client.dict(), client.value()
    owner, ticket = seats.get.step("12A"), sold.add.step()
    first = client.transaction(when=[owner.is_absent()], then=[seats.put.step("12A", "a"), ticket, owner])
    second = client.transaction(when=[owner.is_absent()], then=[sold.add.step()], otherwise=[owner])
    assert (bool(first), first[ticket], first[owner], bool(second), second[owner]) == (True, 1, "a", False, "a")
    count, real = sold.get.step(), client.value(None, "f", 0.1).get.step()
    true = [owner.is_present(), count.at_most(1), count.at_least(1), count.differs_from(2), real.equals(0.1)]
    assert client.transaction(when=[*true, seats.revision.step("12A").equals(seats.revision("12A"))])
    assert not any(client.transaction(when=[each]) for each in (count.less_than(1), count.greater_than(1)))


def test_a_refused_step_undoes_all_and_can_be_repeated(client):
    jobs, results, lock = client.queue(), client.queue(None, 1), client.lock()
    jobs.put("job")
    results.put("earlier")
    with jobs.receive() as delivery, lock as hold:
        steps = [delivery.ack.step(), hold.release.step(), results.put.step("done")]
        with pytest.raises(errors.WouldWaitError) as refused:
            client.transaction(then=steps)
        assert (refused.value.step, lock.locked(), jobs.join(0), results.get()) == (3, True, False, "earlier")
        assert client.transaction(when=[hold], then=steps)
    assert (lock.locked(), jobs.join(0), results.get()) == (False, True, "done")
    assert not client.transaction(when=[hold])


def test_steps_have_the_results_of_their_calls(client):
    lock, shared, inner = client.lock(), client.dict(), client.event()
    shared["inner"] = inner
    client.drop(inner)
    steps = [shared.pop.step("absent"), shared.pop.step("inner"), lock.hold.step(), client.semaphore().acquire.step()]
    result = client.transaction(then=steps)
    with pytest.raises(KeyError, match="absent"):
        result[steps[0]]
    assert (result[steps[1]].is_set(), result[steps[3]], lock.force_release()) == (False, True, True)
    with pytest.raises(errors.LockLostError):
        client.transaction(then=[result[steps[2]].release.step()])


def test_steps_without_a_result_may_replace_more_than_the_limit_of_results(client):
    large, entries, items = bytes(900_000), client.dict(), client.list()
    for n in range(6):
        entries[n] = large
        items.append(large)
    for steps in (
        [entries.put.step(n, n) for n in range(3)],
        [entries.put.step(n, bytes(5_000)) for n in range(3, 6)],
        [items.set.step(n, n) for n in range(3)],
        [items.delete.step(3) for _ in range(3)],
    ):
        result = client.transaction(then=steps)
        assert [result[step] for step in steps] == [None] * 3
    assert (entries.values(), items.copy()) == ([0, 1, 2, *[bytes(5_000)] * 3], [0, 1, 2])


def test_wrong_steps_are_refused(client, other):
    step = client.value().add.step()
    with pytest.raises(TypeError, match="no step"):
        client.transaction(then=[None])
    with pytest.raises(ValueError, match="another client"):
        other.transaction(then=[step])
    with pytest.raises(ValueError, match="twice"):
        client.transaction(then=[step, step])
    client.transaction(then=[step])
    with pytest.raises(ValueError, match="already run"):
        client.transaction(then=[step])


def test_transact_detects_a_change_of_each_sort_of_read(client):
    d, items, cells, names, members = (
        client.dict(),
        client.list(),
        client.array(None, "i", 1),
        client.namespace(),
        client.set(),
    )
    event, latch, jobs, value = client.event(), client.latch(None, 1), client.queue(), client.value()
    commits = client.value()
    cases = [
        (d.get.step(1), lambda: d.put(1, None)),
        (d.revision.step(1), lambda: d.put(1, None)),
        (d.size.step(), lambda: d.put(2, 0)),
        (d.contains.step(1), d.clear),
        (items.size.step(), lambda: items.append(0)),
        (items.get.step(0), items.clear),
        (cells.get.step(0), lambda: cells.add(0)),
        (names.get.step("a"), lambda: names.set("a", 1)),
        (members.contains.step(1), lambda: members.add(1)),
        (event.is_set.step(), event.set),
        (latch.count.step(), latch.count_down),
        (jobs.qsize.step(), lambda: jobs.put(1)),
        (value.get.step(), value.add),
    ]

    def run(read, change):
        client.transact(lambda attempt: (attempt.read(read), change(), attempt.then(commits.add.step())), attempts=1)

    for read, change in cases:
        run(read, lambda: None)
        with pytest.raises(errors.TransactionConflictError):
            run(read, change)
    assert commits.get() == len(cases)


def test_transact_loses_no_update(client, threads):
    shared = client.dict()

    def increment(attempt):
        count = attempt.read(shared.get.step("n", 0))
        attempt.then(shared.put.step("n", count + 1))
        return count

    assert sorted(threads.map(client.transact, [increment] * 20)) == list(range(20))
    with pytest.raises(ZeroDivisionError):
        client.transact(lambda attempt: increment(attempt) / 0)
    assert shared["n"] == 20


def test_a_watch_continues_a_baseline_and_ends_with_its_object(client, name):
    shared, inner = client.dict(name), client.list()
    shared["a/0"] = 0
    state, revision = shared.baseline()
    shared.update({"a/1": inner, "b": 2, "a/2": None})
    del shared["a/0"]
    client.delete(name)
    batches = list(shared.watch(after=revision, key_prefix="a/"))
    assert state == {"a/0": 0}
    assert [[(each.type, each.key, each.value, each.cause) for each in batch] for batch in batches] == [
        [("put", "a/1", inner, None), ("put", "a/2", None, None)],
        [("removed", "a/0", None, "command")],
        [("deleted", None, None, None)],
    ]
    assert [each.revision for each in shared.watch(after=batches[1].revision)] == [batches[2].revision]


def test_a_watch_of_a_prefix(client, name, threads):
    table, event = client.locks(name + "/locks"), client.event(name + "/event")
    with client.watch(name, prefix=True) as watch:
        assert watch.poll(0.01) is None
        hold = table["k"].acquire()
        event.set()
        [granted], [flag] = watch.poll(), watch.poll()
        assert (granted.type, granted.key, granted.token, granted.session) == (
            "granted",
            "k",
            hold.token,
            client.session_id,
        )
        assert (flag.type, flag.name, flag.value) == ("set", event.name, True)
        waiting = threads.submit(watch.poll)
    assert waiting.result() is None
    with pytest.raises(errors.CompactedError):
        client.watch(name, after=1).poll()


def test_the_text_of_a_position_is_parsed_or_refused():
    dice = random.Random(1)
    for _ in range(200):
        position = holdfast.WatchPosition("".join(dice.choices("a@-7~", k=dice.randint(1, 256))), dice.getrandbits(63))
        assert holdfast.WatchPosition.parse(str(position)) == position
    for text in ("", "7", "7@", "@a", "-7@a", "7@a b", "7@a\n", "\u0667@a", f"{1 << 63}@a", "7@" + "a" * 257):
        pytest.raises(ValueError, holdfast.WatchPosition.parse, text)


@pytest.mark.parametrize(("old", "new"), [({"x": 1, "y": 2}, {"y": 2, "x": 1}), ([[1]], [(1,)]), ([1], {1})])
def test_transact_detects_a_change_that_equality_ignores(client, old, new):
    def check(shared, write, *at):
        def function(attempt):
            found = attempt.read(shared.get.step(*at))
            if repr(found) == repr(old):
                write(*at, new)
            return found

        write(*at, old)
        assert repr(client.transact(function, attempts=2)) == repr(new)

    entries, items, names, cell = client.dict(), client.list(), client.namespace(), client.value(None, "O")
    items.append(0)
    for each in [(entries, entries.put, 1), (items, items.set, 0), (names, names.set, "a"), (cell, cell.set)]:
        check(*each)


@pytest.mark.parametrize("index", [0, -1])
def test_transact_validates_a_read_that_raises(client, index):
    def claim(attempt, me, meanwhile):
        try:
            attempt.read(owners.get.step(index))
        except IndexError:
            attempt.then(owners.append.step(me))
        meanwhile()

    owners = client.list()
    client.transact(lambda outer: claim(outer, "a", lambda: client.transact(lambda inner: claim(inner, "b", int))))
    assert owners.copy() == ["b"]
    pytest.raises(IndexError, client.transact, lambda attempt: attempt.read(owners.get.step(1)))


@pytest.mark.parametrize("reads", [1, 130])
@pytest.mark.parametrize("effect", [AssertionError, ConnectionError, "a step that is too large"])
def test_an_error_from_an_inconsistent_view_repeats_the_attempt(client, reads, effect):
    def function(attempt):
        if attempt.read(cell.get.step()):
            return "consistent"
        cell.set(1)
        for _ in range(reads):
            attempt.read(cell.get.step())
        if isinstance(effect, type):
            raise effect
        attempt.then(cell.set.step(bytes(5 << 20)))

    cell = client.value()
    assert client.transact(function) == "consistent"


def test_the_function_of_transact_sees_a_deletion(client, name):
    def function(attempt):
        try:
            attempt.read(shared.size.step())
        except errors.ObjectDeletedError:
            return "deleted"
        client.delete(name)

    shared = client.dict(name)
    assert client.transact(function) == "deleted"


def test_a_guard_works_only_in_its_cluster(client, other):
    with client.lock() as hold:
        guard, shared = pickle.loads(pickle.dumps(hold.guard)), client.dict()
        assert guard.cluster and guard == holdfast.Guard(guard.lock, guard.token)
        assert other.transaction(when=[guard, holdfast.Guard(guard.lock, guard.token)])
        pytest.raises(errors.ForeignGuardError, shared.guarded_by, dataclasses.replace(guard, cluster="another"))
