# SPDX-License-Identifier: Apache-2.0
"""`Loan.write`, which runs a command without a call, and recognizes the reply by its bytes."""

import contextlib
import random
import socket
import threading
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from commands import add, counter, get, item, number, opened, put, take
from nodes import until

from holdfast import errors
from holdfast._core import loan, pb
from holdfast._core.ledger import Ledger
from holdfast._core.session import Session
from holdfast._core.settings import Settings
from holdfast._core.stream import Stream
from holdfast._core.wire import Bell, Route, Wire
from holdfast.managers._runner import Runner


def writer(link, command, waits=False):
    runner, data = Runner(link), command.SerializeToString()
    return lambda: runner.write(data, waits)


@pytest.fixture
def skipped(monkeypatch):
    """Has an element for each reply that was not parsed."""
    marks, skip = [], Stream.skip

    def counted(stream, mark, limit):
        if (frames := skip(stream, mark, limit)) is None:
            marks.append(mark)
        return frames

    monkeypatch.setattr(Stream, "skip", counted)
    return marks


def test_only_the_reply_to_the_command_is_skipped():
    def frame(*results):
        data = pb.ServerFrame(results={"results": results}).SerializeToString()
        return (len(data) + 5).to_bytes(3, "big") + b"\0\0\0\0\0\1" + len(data).to_bytes(5, "big") + data

    def skip(data, sequence):
        stream.wire.read = lambda limit: data
        return stream.skip(loan.varint(sequence), len(data))

    with socket.create_server(("127.0.0.1", 0)) as mute:
        draw, address = random.Random(3), f"127.0.0.1:{mute.getsockname()[1]}"
        with contextlib.closing(Stream(Settings.of(address), Route(address), "", pb.ServerFrame)) as stream:
            lent = loan.Loan(stream, Bell(), Ledger(Session(lambda: None, []), 1))
            for size in [*range(300), *draw.sample(range(2_000), 100)]:
                id = draw.getrandbits(draw.randrange(1, 63)) + 1
                reply = pb.Reply(revision=draw.getrandbits(20), dict={"previous": {"binary": draw.randbytes(size)}})
                lent._learn(loan.varint(id), reply)
                assert skip(frame(result := {"id": id, "outcome": {"done": reply}}), id) is None
                assert len(skip(frame(result) * 2, id)) == 2
                others = [[{**result, "id": id + 1}], [{**result, "id": id << 1}], [result, {"id": id, "parked": {}}]]
                for near in range(max(0, size - 2), size + 16):
                    others.append([{"id": id, "outcome": {"refused": {"detail": "x" * near}}}])
                for each in others:
                    assert skip(frame(*each), id) == [pb.ServerFrame(results={"results": each})]
                assert skip(frame(result)[:-1], id) == []
                assert skip(frame(result)[-1:], id) == [pb.ServerFrame(results={"results": [result]})]
            assert stream._frames.count(b"\0\0\4\x08") > 1, "the stream has not extended its windows"


def test_writes_between_other_commands_are_acknowledged_once(link, name, skipped):
    value, stream, draw, sent = counter(link, name), link.keeper._stream, random.Random(1), bytearray()
    write = writer(link, add(value))

    def record(data):
        sent.extend(data)
        Wire.write(stream.wire, data)

    def step():
        write() if draw.random() < 0.8 else draw.choice([link.session.send, link.submit])(add(value)).result()
        return len(skipped) > 100

    stream.wire.write = record
    until(step, pause=0)
    del stream.wire.write
    commands = []
    while size := len(sent) and 9 + int.from_bytes(sent[:3], "big"):
        if sent[3] == 0:  # DATA
            commands += (each.command for each in pb.ClientFrame.FromString(bytes(sent[14:size])).requests.requests)
        del sent[:size]
    assert [(each.sequence, each.acknowledged) for each in commands] == [(n + 2, [n + 1]) for n in range(len(commands))]
    assert len(commands) == number(link.query(get(value)))


def test_writes_of_threads_take_effect_once(link, name):
    write = writer(link, add(value := counter(link, name)))
    with ThreadPoolExecutor(3) as pool:
        list(pool.map(lambda _: write(), range(300)))
    assert number(link.query(get(value))) == 300


def test_refusal_of_a_write_is_raised(link, name, skipped):
    write, refused = writer(link, add(counter(link, name))), writer(link, add(1 << 40))
    until(lambda: write() or skipped, pause=0)
    pytest.raises(errors.NoSuchObjectError, refused)
    write()


@pytest.mark.parametrize("obstacle", ["_process", "_connected_until"])
def test_write_needs_the_process_and_the_lease_of_the_loan(link, name, skipped, obstacle):
    write = writer(link, command := add(counter(link, name)))
    until(lambda: write() or skipped, pause=0)
    lent = link.keeper.loan
    assert lent._connected_until <= time.monotonic() + link.session.grace
    lent.lend = lambda: loan.Loan.lend(lent) or setattr(lent, obstacle, 0)
    until(lambda: link.call(command) and not getattr(lent, obstacle), pause=0)
    assert not lent.write(command.SerializeToString(), False)


@pytest.mark.parametrize("point", ["varint", "push", "skip", "read"])
@pytest.mark.parametrize("handler", ["raises", "calls"])
def test_write_takes_effect_once_after_a_signal(link, name, skipped, monkeypatch, point, handler):
    owner = {"varint": loan, "read": Wire}.get(point, Stream)
    value, session, original, fired, done = counter(link, name), link.session, getattr(owner, point), [], []
    write, inside, shortcut = writer(link, add(value)), [], loan.Loan.write

    def marked(*arguments):
        inside.append(True)
        try:
            return shortcut(*arguments)
        finally:
            inside.clear()

    def signalled(*arguments):
        result = original(*arguments)
        if threading.current_thread() is threading.main_thread() and inside and skipped and not fired:
            fired.append(True)
            if handler == "raises":
                raise KeyboardInterrupt
            done.append(link.call(add(value)))
        return result

    monkeypatch.setattr(loan.Loan, "write", marked)
    monkeypatch.setattr(owner, point, signalled)
    with pytest.raises(KeyboardInterrupt) if handler == "raises" else contextlib.nullcontext():
        until(lambda: done.append(write()) or fired, pause=0)
    write()
    assert number(session.call(add(value))) == len(done) + 2 + (handler == "raises" and point != "varint")


def test_interrupt_cancels_a_write_that_waits(link, name, monkeypatch):
    queue, write = opened(link, name, queue={"maxsize": 1}), writer(link, add(counter(link, name + "/count")))
    link.call(put(queue, b"first"), waits=True)
    blocked, skip, fired = put(queue, b"second").SerializeToString(), Stream.skip, []

    def interrupted(*arguments):
        if fired:
            raise KeyboardInterrupt
        return skip(*arguments)

    def attempt():
        fired.clear()
        write()
        fired.append(True)
        return (lent := link.keeper.loan) and lent.write(blocked, True)

    monkeypatch.setattr(Stream, "skip", interrupted)
    monkeypatch.setattr(loan, "_ANSWER_MILLIS", 60_000)
    pytest.raises(KeyboardInterrupt, until, attempt, pause=0)
    assert item(link.call(take(queue), waits=True)) == b"first"
    link.call(put(queue, b"third"), waits=True)
    assert item(link.call(take(queue), waits=True)) == b"third"
