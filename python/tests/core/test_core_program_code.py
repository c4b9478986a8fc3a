# SPDX-License-Identifier: Apache-2.0
"""The session thread runs no code of the program."""

import gc
import logging
import socket
import threading

import pytest
from commands import add, counter, get, number, opened, put, take
from nodes import until

from holdfast._core.session import SessionState


def test_logging_at_debug_stays_off_the_session_thread(link, name, caplog):
    threads, factory = set(), logging.getLogRecordFactory()

    def record(*arguments, **more):
        threads.add(threading.current_thread().name)
        return factory(*arguments, **more)

    caplog.set_level("DEBUG")
    logging.setLogRecordFactory(record)
    try:
        with caplog.handler.lock, logging._lock:  # as in a handler that calls the client, or in dictConfig
            value = counter(link, name)
            link.keeper._stream.wire._socket.shutdown(socket.SHUT_RDWR)
            link.call(add(value))
            link.session.ttl = 0
            link.connect()
        until(lambda: all(each in caplog.text for each in ("session connected", "connection left", "session lost")))
    finally:
        logging.setLogRecordFactory(factory)
    assert "holdfast-session" not in threads


def test_listener_may_call_and_block_and_delays_no_other(link, name):
    states, values, end = [], [], threading.Event()
    link.add_listener(lambda _: values or (values.append(counter(link, name)), end.wait()))
    link.add_listener(states.append)
    session = link.connect()
    until(lambda: values)
    session.ttl = 0
    until(lambda: SessionState.LOST in states)
    end.set()


class Finalized:
    def __init__(self, link, value, cycle=False):
        self.link, self.value, self.cycle = link, value, cycle and self

    def __call__(self, *_):
        pass

    def __del__(self):
        self.link.call(add(self.value))
        self.link.call(add(self.value))  # on the session thread, the first call raises


@pytest.mark.parametrize("generation", [None, 1, 2])
def test_garbage_that_the_session_thread_finds_is_finalized_elsewhere(link, name, generation):
    value, before = counter(link, name), (gc.isenabled(), gc.get_threshold())

    def collect(_):
        link.keeper.renewals.clear()
        Finalized(link, value, cycle=True)
        gc.collect(generation) if generation else [[] for _ in range(3 * gc.get_threshold()[0])]

    link.keeper.renewals[0] = collect
    until(lambda: number(link.query(get(value))) == 2)
    assert (gc.isenabled(), gc.get_threshold()) == before


def test_finalizers_may_call_while_each_allocation_starts_a_collection(link, connect, endpoints, name):
    value, thresholds = counter(link, name), gc.get_threshold()
    gc.set_threshold(1)
    try:
        for _ in range(5):
            other = connect(endpoints)
            other.add_listener(lambda _: None)
            for _ in range(4):
                Finalized(other, value, cycle=True)
                other.submit_query(get(value)).result()
    finally:
        gc.set_threshold(*thresholds)
    until(lambda: gc.collect() >= 0 and number(link.query(get(value))) == 40)


def test_session_thread_does_not_drop_the_last_reference_of_a_call(link, name):
    value, queue = counter(link, name), opened(link, name + "/queue", queue={})
    link.submit(take(queue), waits=True, give_back=Finalized(link, value)).add_done_callback(Finalized(link, value))
    link.call(put(queue, b""))
    until(lambda: number(link.query(get(value))) == 4)
