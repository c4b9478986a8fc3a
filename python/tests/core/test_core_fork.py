# SPDX-License-Identifier: Apache-2.0
import ctypes
import multiprocessing
import os
import signal
import threading

import pytest
from commands import acquire, add, counter, get, number, opened, release, try_acquire
from nodes import until

from holdfast import errors
from holdfast._core.session import SessionState

FORK = multiprocessing.get_context("fork")


def forked(target):
    child = FORK.Process(target=target, daemon=True)
    child.start()
    return child


def test_children_of_a_busy_parent_have_their_own_sessions(link, name):
    lock, value = opened(link, name, lock={}), counter(link, name + "/count")
    link.call(acquire(lock))
    parent, wait, stop = link.session, link.submit(acquire(lock), waits=True), threading.Event()

    def busy():
        while not stop.is_set():
            link.query(get(value))

    def child():
        for inherited in (wait, parent.submit(release(lock))):
            with pytest.raises(errors.SessionLostError, match="parent process"):
                inherited.result()
        link.call(add(value))
        link.close()

    thread = threading.Thread(target=busy)
    thread.start()
    children = [forked(child) for _ in range(12)]
    stop.set()
    for each in (thread, *children):
        each.join()
    assert [each.exitcode for each in children] == [0] * 12
    assert number(parent.query(get(value))) == 12
    assert not wait.done()


def test_killed_holder_loses_its_lock_although_its_child_runs(connect, endpoints, name):
    link = connect(endpoints, ttl=300)
    lock, (ours, theirs) = opened(link, name, lock={}), FORK.Pipe()

    def holder():
        ours.close()
        link.call(acquire(lock))
        if os.fork() == 0:
            theirs.send("held")
            theirs.poll(None)
        os.kill(os.getpid(), signal.SIGKILL)

    with ours:
        forked(holder)
        ours.recv()
        until(lambda: try_acquire(link, lock))


def test_held_gil_loses_only_a_session_with_a_shorter_ttl(link, connect, endpoints, name):
    short = connect(endpoints, ttl=3).connect()
    lock, session = opened(link, name, lock={}), link.session
    link.call(acquire(lock))
    ctypes.PyDLL(None).usleep(3_100_000)
    assert short.ended
    until(lambda: session.state is SessionState.CONNECTED)
    assert session.suspensions > 0
    session.call(release(lock))


def test_child_of_a_fork_without_hooks_does_not_use_the_parents_session(link, name, monkeypatch):
    """Only the id of the process shows such a fork, as that of uWSGI."""
    parent, value = link.session, counter(link, name)
    monkeypatch.setattr(parent, "_process", 0)
    with pytest.raises(errors.SessionLostError, match="parent process"):
        parent.call(add(value))
    keeper, link.keeper.process = link.keeper, 0
    assert number(link.call(add(value))) == 1
    assert link.keeper is not keeper
    keeper.close()
