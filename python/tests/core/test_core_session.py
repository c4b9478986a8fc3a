# SPDX-License-Identifier: Apache-2.0
import contextlib
import random
import signal
import socket
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
from commands import acquire, add, counter, get, item, number, opened, put, release, take, try_acquire
from nodes import admin, until

from holdfast import errors
from holdfast._core import loan, pb
from holdfast._core.session import SessionState
from holdfast._core.stream import Stream


def cut(link):
    link.keeper._stream.wire._socket.shutdown(socket.SHUT_RDWR)


def test_threads_get_their_own_results(link, name):
    value = counter(link, name)
    with ThreadPoolExecutor(8) as pool:
        assert sorted(pool.map(lambda _: number(link.call(add(value))), range(200))) == list(range(1, 201))


def test_large_values_pass_flow_control_in_both_directions(link, name):
    queue = opened(link, name, queue={})
    items = [random.Random(seed).randbytes(1_000_000) for seed in range(10)]
    for each in items:
        link.submit(put(queue, each))
    assert [item(call.result()) for call in [link.submit(take(queue), waits=True) for _ in items]] == items


def test_call_above_the_frame_limit_is_refused_and_leaves_no_gap(link, name):
    value = counter(link, name)
    with pytest.raises(errors.TooLargeError):
        link.call(put(1, bytes(link.limits.max_frame_bytes)))
    assert number(link.call(add(value))) == 1


def test_more_waits_than_the_window_do_not_block_their_release(link, name):
    queue = opened(link, name, queue={})
    items = [b"%d" % each for each in range(link.limits.max_in_flight + 100)]
    waits = [link.submit(take(queue), waits=True) for _ in items]
    link.call(put(queue, *items))
    assert [item(wait.result()) for wait in waits] == items


@pytest.mark.parametrize("lost", ["requests", "results"])
def test_commands_take_effect_once_if_a_connection_drops_data(link, connect, endpoints, name, lost):
    value, stream, other = counter(link, name), link.keeper._stream, connect(endpoints)
    if lost == "requests":
        stream.send = lambda message: None  # only the client's timers can detect this
    else:
        stream.receive = lambda: [each for each in Stream.receive(stream) if not each.HasField("results")]
    calls = [link.submit(add(value)) for _ in range(20)] + [link.submit_query(get(value))]
    if lost == "results":
        until(lambda: number(other.query(get(value))) == 20)
        cut(link)
    assert [number(call.result()) for call in calls] == [*range(1, 21), 20]


@pytest.mark.parametrize("end", ["close", "loss", "reconnect"])
def test_received_item_does_not_return_if_its_acknowledgement_is_lost(link, connect, endpoints, name, end):
    other, queue = connect(endpoints), opened(link, name, queue={})
    wait, session, stream = link.submit(take(queue), waits=True), link.session, link.keeper._stream
    counter(link, name + "/after")
    stream.send = lambda message: None
    other.call(put(queue, b"first", b"second"))
    assert item(wait.result()) == b"first"
    del stream.send
    if end == "close":
        link.close()
    elif end == "loss":
        session.ttl = 0
        assert link.connect() is not session
    else:
        cut(link)
        counter(link, name + "/after")
        admin(link.settings, "EndSession", pb.EndSessionRequest(session=session.id), pb.EndSessionResponse)
    assert item(other.call(take(queue))) == b"second"


def test_lost_session_fails_its_calls_and_the_link_opens_another(link, name):
    lock, states = opened(link, name, lock={}), []
    link.add_listener(states.append)
    link.call(acquire(lock))
    wait, lost = link.submit(acquire(lock), waits=True), link.session
    admin(link.settings, "EndSession", pb.EndSessionRequest(session=lost.id), pb.EndSessionResponse)
    with pytest.raises(errors.SessionLostError):
        wait.result()
    until(lambda: SessionState.LOST in states)
    with pytest.raises(errors.SessionLostError):
        lost.call(release(lock))
    assert try_acquire(link, lock)


@contextlib.contextmanager
def expired_unnoticed(link):
    """Ends the lease while the session thread is busy, so that the caller sees the loss first."""
    busy, seen = threading.Event(), threading.Event()
    link.keeper.renewals[busy] = lambda session: (busy.set(), seen.wait(30))
    link.keeper.observe()
    assert busy.wait(30)
    link.session.ttl = 0
    try:
        assert link.state is SessionState.LOST
        yield
    finally:
        del link.keeper.renewals[busy]
        seen.set()


def test_call_after_the_state_was_lost_uses_the_next_session(link, name):
    lock = opened(link, name, lock={})
    for _ in range(2):
        lost = link.session
        with expired_unnoticed(link):
            call = link.submit(acquire(lock), waits=True)
        assert call.result().lock.acquired.token
        assert call.session is link.session is not lost


def test_close_fails_the_calls_that_wait_for_the_next_session(link, name):
    lock = opened(link, name, lock={})
    with expired_unnoticed(link):
        call = link.submit(acquire(lock), waits=True)
        link.close()
    with pytest.raises(errors.ClientClosedError):
        call.result()


def test_cancelled_wait_takes_nothing(link, name):
    queue = opened(link, name, queue={})
    wait = link.submit(take(queue), waits=True)
    until(lambda: wait.number)
    wait.cancel()
    link.call(put(queue, b"kept"))
    with pytest.raises(errors.WaitCancelledError):
        wait.result()
    assert item(link.call(take(queue))) == b"kept"


def test_abandoned_grant_is_given_back_once(link, name):
    lock = opened(link, name, lock={})
    call = link.submit(acquire(lock), waits=True, give_back=lambda reply, session: session.submit(release(lock)))
    call.wait()
    call.abandon()
    assert try_acquire(link, lock)
    call.abandon()
    assert not try_acquire(link, lock)


def test_keyboard_interrupt_ends_the_wait_and_a_handler_may_call(link, name):
    lock, value = opened(link, name, lock={}), counter(link, name + "/count")
    link.call(acquire(lock))

    def handler(*_):
        link.call(add(value))
        raise KeyboardInterrupt

    def interrupt():
        until(lambda: link.keeper._ledger._commands)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)

    before = signal.signal(signal.SIGUSR1, handler)
    threading.Thread(target=interrupt).start()
    with pytest.raises(KeyboardInterrupt):
        link.call(acquire(lock), waits=True)
    signal.signal(signal.SIGUSR1, before)
    link.call(release(lock))
    assert try_acquire(link, lock)
    assert number(link.query(get(value))) == 1


@pytest.mark.parametrize("method", ["flush", "receive"])
@pytest.mark.parametrize("handler", ["raises", "calls"])
def test_session_survives_a_signal_while_a_reader_has_its_connection(link, name, method, handler):
    value, stream, session, fired = counter(link, name), link.keeper._stream, link.session, []

    def signalled():
        if threading.current_thread() is threading.main_thread() and not fired:
            fired.append(True)
            if handler == "raises":
                raise KeyboardInterrupt
            link.call(add(value))
        return getattr(Stream, method)(stream)

    setattr(stream, method, signalled)
    with pytest.raises(KeyboardInterrupt) if handler == "raises" else contextlib.nullcontext():
        until(lambda: link.query(get(value)) and fired, pause=0)
    assert number(link.query(get(value))) == (handler == "calls")
    assert link.session is session and link.keeper._stream is not stream


@pytest.mark.parametrize("point", ["command_request", "flush", "receive", "_finish"])
@pytest.mark.parametrize("handler", ["raises", "calls"])
def test_command_takes_effect_once_after_a_signal_during_a_loan(link, name, monkeypatch, point, handler):
    owner = {"command_request": loan, "_finish": loan.Loan}.get(point, Stream)
    value, session, original, fired, seen = counter(link, name), link.session, getattr(owner, point), [], []

    def signalled(*arguments):
        if threading.current_thread() is threading.main_thread() and not fired:
            fired.append(True)
            if handler == "raises":
                raise KeyboardInterrupt
            seen.append(number(link.call(add(value))))
        return original(*arguments)

    monkeypatch.setattr(owner, point, signalled)
    with pytest.raises(KeyboardInterrupt) if handler == "raises" else contextlib.nullcontext():
        until(lambda: seen.append(number(link.call(add(value)))) or fired, pause=0)
    assert sorted(seen) == list(range(1, len(seen) + 1))
    assert number(session.call(add(value))) == len(seen) + 1 + (handler == "raises" and point != "command_request")


def test_commands_within_and_between_loans_are_acknowledged_once(link, name):
    value, stream, draw, commands = counter(link, name), link.keeper._stream, random.Random(1), []

    def send(message):
        commands.extend(each.command for each in pb.ClientFrame.FromString(message).requests.requests)
        Stream.send(stream, message)

    stream.send = send
    for _ in range(60):
        (link.session.send if draw.random() < 0.8 else link.submit)(add(value)).result()
    assert commands
    assert [(each.sequence, each.acknowledged) for each in commands] == [(n + 2, [n + 1]) for n in range(len(commands))]


@pytest.mark.parametrize(("sort", "cuts"), [("command", 4), ("command", 99), ("query", 99)])
def test_call_that_cuts_each_stream_fails_alone(link, name, monkeypatch, sort, cuts):
    value, shared, session = counter(link, name), opened(link, name + "/dict", dict={}), link.session
    key, send, done = {"binary": bytes(20_000)}, Stream.send, []

    def limited(stream, message, last=False):
        if len(message) > 20_000 and len(done) < cuts:
            done.append(stream.wire._socket.shutdown(socket.SHUT_RDWR))
        send(stream, message, last)

    monkeypatch.setattr(Stream, "send", limited)
    if sort == "query":
        large = session.submit_query(pb.Query(dict={"object": shared, "get": {"key": key}}))
    else:
        large = session.submit(pb.Command(dict={"object": shared, "put": {"key": key, "value": key}}))
    assert number(session.call(add(value))) == 1
    with pytest.raises(ValueError, match="client_max_body_size") if cuts > 4 else contextlib.nullcontext():
        large.result()
    assert session.query(pb.Query(dict={"object": shared, "size": {}})).dict.size == (cuts == 4)


@pytest.mark.parametrize("threads", [1, 3])
def test_reads_follow_the_commands_that_were_submitted_before(link, name, threads):
    def work(thread):
        value = counter(link, f"{name}/{thread}")
        for count in range(1, 30):
            link.submit(add(value))
            assert [number(link.query(get(value))) for _ in range(5)] == [count] * 5

    with ThreadPoolExecutor(threads) as pool:
        list(pool.map(work, range(threads)))


def test_callback_that_waits_gets_an_error(link, name, caplog):
    queue = opened(link, name, queue={})
    link.submit(take(queue), waits=True).add_done_callback(lambda _: link.call(take(queue), waits=True))
    link.call(put(queue, b""))
    until(lambda: "must not wait for the cluster" in caplog.text)


def test_read_sees_one_instant_and_restarts_after_a_reconnect(link, name):
    value, seen = counter(link, name), []

    def reader(cursor):
        link.call(add(value))
        seen.append(number(cursor.query(get(value))))
        if len(seen) == 1:
            cut(link)
        return number(cursor.query(get(value)))

    assert (link.read(reader), seen) == (1, [0, 1])


def test_close_sends_submitted_commands_releases_locks_and_ends_the_thread(link, connect, endpoints, name):
    lock, value, other = opened(link, name, lock={}), counter(link, name + "/count"), connect(endpoints)
    link.call(acquire(lock))
    wait = link.submit(acquire(lock), waits=True)
    for _ in range(50):
        link.submit(add(value))
    link.close()
    assert link.session.thread not in [each.ident for each in threading.enumerate()]
    assert number(other.query(get(value))) == 50
    assert try_acquire(other, lock)
    for call in (wait, link.submit(add(value))):
        with pytest.raises(errors.ClientClosedError):
            call.result()


def test_other_cluster_is_refused(connect, endpoints):
    with pytest.raises(errors.OtherClusterError, match="belongs to the cluster former"):
        connect(endpoints, cluster="former").connect()
