# SPDX-License-Identifier: Apache-2.0
"""Results and exceptions, with their messages, are those of the standard manager or of the built-in types."""

import array
import collections
import copy
import dataclasses
import enum
import multiprocessing
import multiprocessing.managers
import operator
import random
import re

import pytest

from holdfast import managers

Point = collections.namedtuple("Point", "x y")
Color = enum.Enum("Color", "RED GREEN")


@dataclasses.dataclass(frozen=True)
class Job:
    name: str


PROGRAMS = """
d = m.dict({True: 'a', Point(1, 2): 'b', Color.RED: 1, Job('j'): 2}); d[1.0] = d[1, 2]; d.items(), d[Job('j')]
d = m.dict(a=1); i = iter(d); d['b'] = 1; next(i)
d = m.dict(a=1, b=2); [d.pop(key) for key in d]
d = m.dict(a=1, b=2); [d.update({key: 0}) for key in d], str(d)
d = m.dict(); x = []; [call('a', x).append(1) for call in (d.get, d.pop, d.setdefault)], x
d = m.dict(); d.setdefault('a', m.list()).append(1); d['a'][:]
m.dict()[[]]
m.dict().update(1)
m.dict(m.dict(a=[1]), b=2).copy()
m.dict(1)
copy.deepcopy(m.dict(a=m.list([1])))
m.dict(dict.fromkeys(range(10_001))).keys()
l = m.list(range(9)); [(x, l.remove(x)) for x in l], l[:]
l = m.list([1]); [x < 5 and l.append(x + 1) for x in l], list(l)
l = m.list([1, 2]); i = iter(l); next(i), list(copy.copy(i)), list(i), l.append(3), list(i)
list(m.list(range(2_500))), list(m.list()), list(m.Array('u', 'abc')), [len(x) for x in m.list(['', 'x' * 2**21, ''])]
m.list()['a']
m.list()[::0]
l = m.list([1]); l[:] = 1
l = m.list([[1], (1,), {1}]); l.remove((1,)); l.remove({1}); l[:]
l = m.list([(2, 'a'), (1, 'b'), (2, 'b')]); l.sort(key=operator.itemgetter(0), reverse=True); l[:]
m.list([1, 'a']).sort()
l = m.list(range(9)); l[2:4] = range(11_000); l[::-2] = range(5504); l[:]
l = m.list([1]); l += [2]; l *= 2; l + [0], 2 * l, list(reversed(l)), list(l)
m.list([1])._callmethod('__getitem__', (0,))
m.list()._callmethod('_change')
v = m.Value('c', b'x'); v.value = None; v.value, str(v), str(m.Value(int, 1.5))
[m.Array(code, [1, 2, 3])[::-1] for code in 'bBhHiIlLqQfd'], m.Array('i', [])[:], m.Array('f', [0.1])[0]
a = m.Array('u', 'abc'); a[-1] = 'z'; a[0], len(a), str(a)
a = m.Array('q', range(120_000)); a[::-3] = array.array('q', range(40_000)); a[:]
a = m.Array('b', [1]); a[0] = 300
a = m.Array('b', [1]); a[1] = 0
a = m.Array('b', [1]); a[:] = [0]
m.Array('b', [1])[1]
n = m.Namespace(_hidden=1, b=2); n.a = [1]; del n.b; str(n), n._getvalue()._hidden
m.Namespace().missing
n = m.Namespace(); del n.missing
q = m.Queue(1); q.put(1); q.full(), q.empty(), q.get(), q.qsize(), q.task_done(), q.join()
q = m.Queue(1); q.put(1); q.put(2, timeout=0.01)
m.Queue(1).put(1, timeout=-1)
m.Queue().get(timeout=-1)
m.Queue().get_nowait()
m.JoinableQueue().task_done()
l = m.Lock(); l.acquire(), l.acquire(False), l.acquire(timeout=0.01), str(l), l.release()
m.Lock().acquire(False, 1)
m.Lock().acquire(timeout=-2)
m.Lock().release()
m.RLock().release()
m.Semaphore(-1)
m.Semaphore().acquire(False, 1)
m.BoundedSemaphore(0).acquire(timeout=-1)
m.BoundedSemaphore(1).release()
m.Condition().wait()
m.Condition().notify()
c = m.Condition(m.Lock()); c.acquire(), c.notify(0), c.wait(0), c.release()
e = m.Event(); e.wait(-1), e.set(), e.wait(float('inf')), str(e)
m.Barrier(2).wait(0)
m.Barrier(2, timeout=0.01).wait()
m.Barrier(1, action=[].pop).wait()
l = m.list([1, 2]); m.list([m.Barrier(1, l.pop)])[0].wait(), l[:]
b = m.Barrier(2); b.abort(), b.broken, b.reset(), b.broken, b.parties, b.n_waiting
p = [m.Queue(), m.RLock(), m.Condition(), m.BoundedSemaphore(2), m.Barrier(2)]; p, m.list(p)[:], list(map(str, p))
m.JoinableQueue(), m.Lock(), m.Event(), m.list(), m.dict(), m.Namespace(), m.Value('i', 0), m.Array('i', [])
copy.deepcopy(m.Lock())
"""


@pytest.fixture(scope="module")
def both(endpoints):
    with multiprocessing.get_context("fork").Manager() as standard, managers.Manager(endpoints=endpoints) as ours:
        yield standard, ours


def outcome(function, *arguments):
    try:
        result = function(*arguments)
        return result if isinstance(result, set) else re.sub("0x[0-9a-f]+", "", repr(result))
    except managers.RemoteError:
        return managers.RemoteError
    except Exception as error:
        return type(error), str(error)


def run(program, manager):
    names = {**globals(), "m": manager, "array": array, "copy": copy}
    *statements, last = program.split("; ")
    exec("\n".join([*statements, last if " = " in last or last.startswith("del ") else f"result = {last}"]), names)
    return names.get("result")


@pytest.mark.parametrize("program", PROGRAMS.strip().splitlines())
def test_program(both, program):
    expected, found = (outcome(run, program, manager) for manager in both)
    assert not re.search("NameError|SyntaxError", str(expected))
    assert found == expected


# A letter for each argument: element, index, slice, list, dict, and set of integers.
CALLS = {
    "list": "append:e extend:l insert:ie pop pop:i remove:e index:e index:ei count:e reverse copy __len__ "
    "__contains__:e __getitem__:i __getitem__:s __setitem__:ie __setitem__:sl __delitem__:i __delitem__:s",
    "dict": "get:e get:ee pop:e pop:ee popitem setdefault:e setdefault:ee update:d copy fromkeys:l __len__ "
    "__contains__:e __getitem__:e __setitem__:ee __delitem__:e __or__:d __ror__:d __ior__:d",
    "set": "add:i remove:i discard:i update:tt difference_update:t intersection_update:t symmetric_difference_update:t "
    "union:t issubset:t __len__ __contains__:e __contains__:t __le__:t __rsub__:t __ior__:t __iand__:t __ixor__:t "
    "__isub__:t",
}
ELEMENTS = [0, False, 1, 1.0, True, 2.5, "a", b"a", None, (1, 2), Point(1, 2), Job("a"), frozenset([1])]


@pytest.mark.parametrize("kind", [list, dict, set])
def test_random_calls_match_the_built_in_type(both, kind):
    dice = random.Random(1)
    draw = {
        "e": lambda: dice.choice(ELEMENTS),
        "i": lambda: dice.randint(-5, 5),
        "s": lambda: slice(*(dice.choice([None, None, -9, -2, -1, 1, 2, 9]) for _ in range(3))),
        "l": lambda: dice.choices(ELEMENTS, k=dice.randrange(4)),
        "d": lambda: dict.fromkeys(draw["l"](), draw["e"]()),
        "t": lambda: set(dice.sample(range(-5, 5), dice.randrange(7))),
    }
    local, proxy = kind(), getattr(both[1], kind.__name__)()
    for _ in range(250):
        name, _, letters = dice.choice(CALLS[kind.__name__].split()).partition(":")
        call = operator.methodcaller(name, *(draw[letter]() for letter in letters))
        if name.startswith("__i"):
            assert call(proxy) is proxy and call(local) is local
        else:
            assert outcome(call, proxy) == outcome(call, local), call
        assert outcome(proxy.copy) == outcome(local.copy), call
    proxy.clear()
    assert not proxy


def test_proxies_extend_the_standard_ones(both):
    arguments = {"Barrier": (1,), "Value": ("i", 0), "Array": ("i", [])}
    for typeid, (function, _, _, proxytype) in multiprocessing.managers.SyncManager._registry.items():
        if function and typeid != "Pool":
            standard, ours = (getattr(manager, typeid)(*arguments.get(typeid, ())) for manager in both)
            assert isinstance(ours, proxytype if isinstance(proxytype, type) else managers.BaseProxy)
            assert set(ours._exposed_) >= set(standard._exposed_)


def test_set_pops_until_it_is_empty(both):
    shared = both[1].set([0, 0.0])
    assert shared.pop() == 0
    assert outcome(shared.pop) == outcome(set().pop)


def test_queue_shuts_down(both):
    queue = both[1].Queue()
    queue.put(1)
    queue.shutdown()
    assert queue.get() == 1
    assert outcome(queue.get) == outcome(queue.put, 2) == (managers.ShutDown, "")


@pytest.mark.parametrize(
    ("program", "message"),
    [
        ("a = m.Array('i', [1, 2]); a[:] = array.array('i', [9])", "keeps its length"),
        ("m.Semaphore(1 << 31)", "at most 2"),
        ("m.dict({'k' * 70_000: 1})", "65.?536"),
        ("m.Condition(m.Semaphore())", "needs a Lock or RLock"),
    ],
)
def test_limits_have_clear_errors(both, program, message):
    with pytest.raises((ValueError, OverflowError, TypeError), match=message):
        run(program, both[1])
