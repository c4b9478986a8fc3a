# SPDX-License-Identifier: Apache-2.0
"""Decides between replicated and hosted types, for functions that wait. No test needs a node."""

import functools
import json
import multiprocessing
import operator
import os
import queue
import threading
import time

import pytest

from holdfast.managers import _callables
from holdfast.managers._registry import HOSTED, resolve


def resolved(*functions):
    return list(resolve({str(at): (each, None, None) for at, each in enumerate(functions)}).values())


@pytest.fixture
def alone(monkeypatch):
    """Hides the threads of other tests."""
    monkeypatch.setattr(threading, "enumerate", lambda: [threading.current_thread()])


@pytest.fixture
def later(monkeypatch):
    """Returns a function that starts a thread, which acts only after the next trial."""
    trial, tried = _callables._trial, threading.Event()
    monkeypatch.setattr(_callables, "_trial", lambda *arguments: (trial(*arguments), tried.set())[0])

    def start(action):
        tried.clear()
        (thread := threading.Thread(target=lambda: tried.wait() and action(), daemon=True)).start()
        return thread

    yield start
    tried.set()


def test_method_to_typeid_applies_only_beside_a_hosted_type():
    items = []
    registered = {"new": (dict, None, {"copy": "new"}), "items": (lambda: items, None, {"copy": "list"})}
    assert resolve(registered) == {"new": "dict", "items": items}
    assert set(resolve({**registered, "own": (queue.LifoQueue, None, None)}).values()) == {HOSTED}


def test_wait_of_the_only_thread_is_hosted_if_it_never_ends(alone):
    items, ready, never, changed = [], threading.Event(), threading.Event(), threading.Condition()
    ready.set()

    def awaits_items():
        with changed:
            changed.wait_for(lambda: items)
        return items

    assert resolved(lambda: ready.wait() and items, lambda: never.wait(0.001) or items) == [items, items]
    assert resolved(lambda: never.wait() and items) == resolved(awaits_items) == [HOSTED]


@pytest.mark.parametrize("kind", [queue.Queue, queue.SimpleQueue, multiprocessing.get_context("fork").SimpleQueue])
def test_function_that_first_receives_its_object_is_replicated(later, kind):
    inbox, kept, items, lock = kind(), {}, [], threading.Lock()

    def fills():
        with lock:
            if not items:
                items.extend(inbox.get())
            return items

    def looks_up():
        if not kept:
            received = inbox.get()
            kept["a"] = received
        return kept["a"]

    def remembers():
        found = kept.get("b")
        if found is None:
            found = kept["b"] = inbox.get()
        return found

    class Holder:
        method = functools.cache(lambda _: inbox.get())
        attribute = functools.cached_property(lambda _: inbox.get())

    holder, cached = Holder(), functools.cache(lambda: inbox.get())
    read = operator.attrgetter("attribute")
    for function in fills, lambda: looks_up(), remembers, cached, holder.method, lambda: read(holder):
        later(lambda: inbox.put([1]))
        assert resolved(function) == [[1]], function


def test_function_that_needs_its_process_is_replicated(later):
    kept = {os.getpid(): [1]}
    assert resolved(lambda: kept[os.getpid()]) == [[1]]
    loader = later(lambda: kept.update(loaded=[2]))
    assert resolved(lambda: loader.join() or kept["loaded"]) == [[2]]


def test_start_takes_no_job(later, tmp_path):
    jobs, local, running, lock = multiprocessing.get_context("fork").SimpleQueue(), [[1], [2]], {}, threading.Lock()
    later(list)

    def records():
        job = jobs.get()
        running[job] = True
        return job

    def unpacks():
        _, number, _ = jobs.get()
        return int(number)

    def locks():
        with lock:
            return jobs.get()

    def collects():
        batch = []
        batch.append(jobs.get())
        return batch

    def tries():
        try:
            job = jobs.get()
        except OSError:
            return None
        return job

    for function in records, unpacks, locks, collects, tries, lambda: json.loads(jobs.get()):
        for job in "[1]", "[2]", "[3]":
            jobs.put(job)
        assert (resolved(function), jobs.get()) == ([HOSTED], "[1]"), function
        jobs.get(), jobs.get()
    assert resolved(lambda: (tmp_path / "log").touch() or running, lambda: time.sleep(0) or local.pop()) == [HOSTED] * 2
    assert local == [[1], [2]]
