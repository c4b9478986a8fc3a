# SPDX-License-Identifier: Apache-2.0
import itertools
import pickle
import random
import socket
from contextlib import closing
from unittest.mock import Mock

import pytest
from commands import add
from h2 import config, connection, events, settings

from holdfast import errors
from holdfast._core import pb
from holdfast._core.ledger import Ledger, command_request, nest
from holdfast._core.search import Search
from holdfast._core.session import Session
from holdfast._core.settings import Settings
from holdfast._core.stream import Stream
from holdfast._core.wire import Route


@pytest.fixture
def mute():
    """The address of a port that never answers."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield f"127.0.0.1:{server.getsockname()[1]}"


def test_nest_agrees_with_protobuf():
    for size in [0, 127, 128, 16383, 16384, 1 << 21, *random.Random(1).sample(range(70_000), 100)]:
        assert nest(7, bytes(size)) == pb.Value(binary=bytes(size)).SerializeToString()


def test_command_request_agrees_with_protobuf():
    numbers = [(1 << bits) - less for bits in range(1, 64) for less in (0, 1)]
    for count, number in enumerate(numbers):
        expected = pb.Request(command={"sequence": number, "acknowledged": numbers[:count], "value": add(1).value})
        assert pb.Request.FromString(command_request(add(1).SerializeToString(), number, numbers[:count])) == expected


@pytest.mark.parametrize("status", ["200", "403", "413", "502"])
def test_page_of_a_proxy_is_reported_with_its_status(mute, status):
    peer = connection.H2Connection(config.H2Configuration(client_side=False))
    peer.initiate_connection()
    with closing(Stream(Settings.of(mute), Route(mute), "", pb.Opaque)) as stream:
        stream.wire.write, stream.wire.read = peer.receive_data, peer.data_to_send
        stream.flush()
        peer.send_headers(1, [(":status", status), ("content-type", "text/html")])
        peer.send_data(1, b"<html></html>")
        assert not stream.receive() and stream.failure.startswith(f"HTTP status {status}")


def test_messages_survive_any_division_into_frames(mute):
    draw = random.Random(2)
    sent, received = [pb.Opaque(payload=draw.randbytes(draw.randrange(40))) for _ in range(300)], []
    data = b"".join(b"\0" + each.ByteSize().to_bytes(4, "big") + each.SerializeToString() for each in sent)
    with closing(Stream(Settings.of(mute), Route(mute), "", pb.Opaque)) as stream:
        while data:
            size = draw.randrange(60)
            stream._split(data[:size], received)
            data = data[size:]
        assert received == sent
        with pytest.raises(ConnectionError, match="64 MiB"):
            stream._split(b"\0\x7f\0\0\0", received)


def test_frame_within_a_message_is_not_read_as_a_message(mute):
    def framed(data):
        return len(data).to_bytes(3, "big") + b"\0\0\0\0\0\1" + data

    def prefixed(message):
        return message.ByteSize().to_bytes(5, "big") + message.SerializeToString()

    inner = prefixed(small := pb.Opaque(payload=b"x"))
    outer = prefixed(large := pb.Opaque(payload=framed(inner)))
    with closing(Stream(Settings.of(mute), Route(mute), "", pb.Opaque)) as stream:
        for start in framed(outer).removesuffix(framed(inner)), framed(outer.removesuffix(inner)):
            stream.wire.read = iter([start, framed(inner), framed(inner)]).__next__
            assert [stream.receive() for _ in range(3)] == [[], [large], [small]]


@pytest.mark.parametrize("window", [100, 65_535, 1 << 20])
def test_frames_and_windows_agree_with_h2(mute, window):
    """The peer echoes all data with padding, and raises if a frame exceeds a window."""
    draw, wire = random.Random(window), bytearray()
    peer = connection.H2Connection(config.H2Configuration(client_side=False))
    peer.initiate_connection()
    peer.update_settings({settings.SettingCodes.INITIAL_WINDOW_SIZE: window})

    def write(data):
        for event in peer.receive_data(data):
            if isinstance(event, events.RequestReceived):
                peer.send_headers(1, [(":status", "200")])
            elif isinstance(event, events.DataReceived):
                peer.acknowledge_received_data(len(event.data), 1)
                for part in (event.data[:9000], event.data[9000:]):
                    peer.send_data(1, part, pad_length=draw.choice([None, 0, 255]))
        wire.extend(peer.data_to_send())

    def read():
        data = bytes(wire[: draw.choice([1, 8, 100, 50_000])])
        del wire[: len(data)]
        return data

    sent, received = [pb.Opaque(payload=draw.randbytes(draw.randrange(window))) for _ in range(14)], []
    with closing(Stream(Settings.of(mute), Route(mute), "", pb.Opaque)) as stream:
        stream.wire.write, stream.wire.read = write, read
        for each in sent:
            stream.flush()
            while wire:
                received += stream.receive()
                stream.flush()
            stream.send(each.SerializeToString())
        while stream.flush() or wire:
            received += stream.receive()
        assert not stream.failure and received == sent
        stream.wire.read = lambda: b"HTTP/1.1 400 Bad Request"
        assert not stream.receive() and "not HTTP/2, but 'HTTP/1.1 400" in stream.failure


def test_close_before_the_greeting_names_a_full_node_as_a_cause(mute):
    def closed():
        raise ConnectionResetError("reset")

    with closing(Stream(Settings.of(mute), Route(mute), "", pb.Opaque)) as stream:
        stream.wire.read = closed
        assert not stream.receive() and "TLS" in stream.failure and "limits.connections" in stream.failure


def test_pushed_messages_agree_with_h2(mute):
    """The peer raises if a frame exceeds a window. The socket sometimes takes only a part."""
    draw, data = random.Random(4), bytearray()
    peer = connection.H2Connection(config.H2Configuration(client_side=False))
    peer.initiate_connection()

    def write(more):
        wire.unsent += more
        size = draw.choice([20, *[len(wire.unsent)] * 20])
        for event in peer.receive_data(wire.unsent[:size]):
            if isinstance(event, events.DataReceived):
                data.extend(event.data)
        wire.unsent = wire.unsent[size:]

    sent = [draw.randbytes(draw.choice([0, 100, 2_000, 3_000])) for _ in range(300)]
    with closing(Stream(Settings.of(mute), Route(mute), "", pb.Opaque)) as stream:
        wire, total = stream.wire, 0
        wire.write, wire.read = write, peer.data_to_send
        for each in sent:
            total += 5 + len(each)
            assert stream.push(each) == (len(data) == total)
            while stream.queued != stream.written:
                if len(data) and not peer.remote_flow_control_window(1):
                    peer.increment_flow_control_window(30_000)
                    peer.increment_flow_control_window(30_000, 1)
                stream.receive()
                stream.flush()
        assert not stream.failure and data == b"".join(len(each).to_bytes(5, "big") + each for each in sent)


def test_each_refusal_has_an_exception_that_can_be_pickled():
    for code in [*pb.RefusalCode.values(), 999]:
        refusal = pb.Refusal(code=code, detail="why", bound="limit", step=2)
        error = pickle.loads(pickle.dumps(errors.error_for(refusal)))
        assert (str(error), error.code, error.bound, error.step, error.refusal) == ("why", code, "limit", 2, refusal)
        assert isinstance(error, errors.ServerFaultError) == (code in (0, pb.INTERNAL, 999))


@pytest.mark.parametrize(
    ("address", "fields", "cause"),
    [
        (None, {}, "HOLDFAST_ENDPOINTS"),
        ("localhost", {}, "host:port"),
        ("localhost:65536", {}, "host:port"),
        ("[::1]:1", {"ttl": float("nan")}, "ttl is nan"),
        ("localhost:1", {"ttl": "3"}, "ttl is '3'"),
        ("localhost:1", {"token": "a\nb"}, "malformed"),
        ("localhost:1", {"token_file": "missing"}, "cannot be read"),
        ("localhost:1", {"user": "u"}, "together"),
        ("node.invalid:1", {"token": "t"}, "without encryption"),
    ],
)
def test_bad_settings_name_the_cause(address, fields, cause):
    with pytest.raises(ValueError, match=cause):
        Settings.of(address, **fields)


def test_missing_certificate_is_reported_at_once(connect, mute, tmp_path):
    with pytest.raises(ValueError, match="ca.pem are not usable"):
        connect(mute, ca=tmp_path / "ca.pem")


def test_arguments_replace_the_credentials_of_the_environment(monkeypatch):
    monkeypatch.setenv("HOLDFAST_TOKEN", "secret")
    assert Settings.of("localhost:1").authorization("localhost") == "Bearer secret"
    assert Settings.of("localhost:1", user="u", password="p").authorization("localhost") == "Basic dTpw"
    assert "secret" not in repr(Settings.of("localhost:1"))


def test_headers_with_credentials_are_not_logged(mute, caplog):
    caplog.set_level("DEBUG", "hpack")
    Stream(Settings.of(mute, token="secret"), Route(mute), "", pb.Opaque).close()
    assert not [each for each in caplog.records if each.name.startswith("hpack") and each.threadName == "MainThread"]


def test_unavailable_cluster_is_reported_for_each_address(connect, mute):
    with socket.socket() as bound:
        bound.bind(("127.0.0.1", 0))
        refusing = f"127.0.0.1:{bound.getsockname()[1]}"
        with pytest.raises(errors.ClusterUnavailableError, match=f"{refusing}: .*refused; {mute}: no answer"):
            connect([refusing, mute], connect_timeout=0.5).connect()


def test_unsent_calls_are_bounded_and_can_be_withdrawn(connect, mute):
    link = connect(mute, max_queued=1, connect_timeout=1)
    first = link.submit(add(1))
    with pytest.raises(errors.ResourceExhaustedError):
        link.call(add(1))
    first.cancel()
    with pytest.raises(errors.WaitCancelledError):
        first.result()
    assert first.withdrawn


def test_search_prefers_a_relay_after_a_balancer_has_led_to_an_unreachable_leader():
    members = [pb.Member(node="n1", address="n1:1")]
    hint = pb.NotLeader(leader_address="n1:1", members=members, relays=True)
    balancer, search = Route("lb:1"), Search(("lb:1",))
    search.redirected(balancer, hint)
    assert search.next(0) == Route("n1:1")
    search.results[Route("n1:1")] = "no answer"
    search.welcomed(balancer, pb.Welcome(node="n1", members=members), 0)

    search.redirected(balancer, hint)

    assert search.next(1) == Route("n1:1", "lb:1")


@pytest.mark.parametrize("route", [Route("lb:1"), Route("n1:1", "lb:1")])
@pytest.mark.parametrize("was_silent", [False, True])
def test_search_repeats_one_slow_attempt_behind_a_balancer_unless_the_leader_was_silent(route, was_silent):
    search = Search(("lb:1",))
    search.welcomed(route, pb.Welcome(node="n1", members=[pb.Member(node="n1", address="n1:1")]), 0)
    if was_silent:
        search.suspect(route, 0)
        route = Route("lb:1")
    for _ in range(1 if was_silent else 2):
        assert search.next(2) == route
        assert search.times_out(route, 4, True, 0)
    assert search.next(2) != route


def seconds_to_return(session, target, stalls, are_members_reachable=False):
    """Returns the time from a cut until the search reaches n2. The balancer stalls, and then leads to the target."""
    members = [pb.Member(node=node, address=node + ":1") for node in ("n1", "n2", "n3")]
    search, now = Search(("lb:1",)), 0.0
    search.welcomed(session, pb.Welcome(node="n2", members=members, relays=True), -1)
    while route := search.next(now):
        stalls -= route.entry == "lb:1"
        if stalls >= 0 if route.entry == "lb:1" else not are_members_reachable:
            now += next(step / 100 for step in range(400) if search.times_out(route, step / 100, True, 0))
        elif (target if route == Route("lb:1") else route.address) == "n2:1":
            return now
        else:
            search.redirected(route, pb.NotLeader(leader_address="n2:1", members=members, relays=True))
    return float("inf")


@pytest.mark.parametrize("session", [Route("lb:1"), Route("n2:1", "lb:1")])
@pytest.mark.parametrize("target", ["n1:1", "n2:1"])
@pytest.mark.parametrize(("stalls", "seconds"), [(0, 0), (1, 0.6), (2, 1.8)])
def test_search_returns_within_the_grace_period_through_a_balancer_that_stalls(session, target, stalls, seconds):
    tries_directly = not stalls and not session.relay and target != "n2:1"
    assert seconds_to_return(session, target, stalls) <= (0.6 if tries_directly else seconds)


def test_search_returns_within_the_grace_period_past_a_frozen_balancer():
    assert seconds_to_return(Route("lb:1"), "n2:1", 99, are_members_reachable=True) < 1.6


@pytest.mark.parametrize("was_slow", [False, True])
def test_search_keeps_the_direct_routes_after_a_cut_unless_they_have_failed(was_slow):
    members = [pb.Member(node=node, address=node + ":1") for node in ("n1", "n2")]
    welcome = pb.Welcome(node="n2", members=members, relays=True)
    balancer, search = Route("lb:1"), Search(("lb:1",))
    search.welcomed(balancer, welcome, 0)
    assert search.times_out(search.next(1), int(was_slow), True, 0) == was_slow
    search.redirected(balancer, pb.NotLeader(leader_address="n2:1", relays=True))
    route = search.next(2)
    assert bool(route.relay) == was_slow
    search.welcomed(route, welcome, 2)

    assert Route("n1:1") in search.routes()
    search.redirected(balancer, pb.NotLeader(leader_address="n1:1", relays=True))
    assert search.next(3) == Route("n1:1")


def test_search_tries_the_likely_successor_first_and_waits_only_for_followers():
    members = [pb.Member(node=node, address=node + ":1") for node in ("n3", "n2", "n1")]
    search = Search(("n3:1", "n2:1", "n1:1", "lb:1"))
    search.welcomed(Route("n1:1"), pb.Welcome(node="n1", members=members), 0)
    routes = [search.next(1) for _ in range(4)]
    assert [route.address for route in routes] == ["n1:1", "n2:1", "n3:1", "lb:1"]
    leader, successor, other, balancer = routes
    assert search.times_out(successor, 4, True, 30), "the leader may still run"
    search.refused(leader)
    assert not search.times_out(successor, 9, True, 30)
    assert all(search.times_out(route, 4, True, ttl) for route, ttl in [(leader, 30), (balancer, 30), (successor, 0)])
    assert search.times_out(successor, 11, True, 30)
    assert search.times_out(successor, 4, True, 30), "it may hang"
    search.redirected(other, pb.NotLeader(leader_address="n2:1"))
    assert not search.times_out(successor, 9, True, 30)


def search_after_failover(search=None):
    """Returns a search whose leader n1 has failed, and the routes to n2, n3 and n4."""
    members = [pb.Member(node=node, address=node + ":1") for node in ("n1", "n2", "n3", "n4")]
    search = search or Search(("n1:1",))
    search.welcomed(Route("n1:1"), pb.Welcome(node="n1", members=members), 0)
    search.refused(Route("n1:1"))
    return search, *(Route(each.address) for each in members[1:])


def test_session_in_use_waits_longer_only_after_a_sign_of_overload():
    search, first, second, third = search_after_failover()
    assert search.times_out(second, 0.6, True, 0, 20), "it has accepted no connection"
    assert search.times_out(first, 2.9, True, 30, 20)
    assert search.times_out(first, 2.9, True, 30, 20), "it may hang"
    assert not search.times_out(second, 2.9, True, 30, 20)
    search.redirected(second, pb.NotLeader(leader_address=first.address))
    assert not search.times_out(first, 2.9, True, 30, 20)
    assert search.times_out(third, 2.9, True, 30, 20), "another node leads"


@pytest.mark.parametrize("is_welcomed", [False, True])
def test_an_answer_ends_the_sign_of_overload(is_welcomed):
    search, first, second, _ = search_after_failover()
    assert search.times_out(first, 0.6, True, 30, 20)
    if is_welcomed:
        search_after_failover(search)
    else:
        search.redirected(first, pb.NotLeader())
    assert search.times_out(second, 2.9, True, 30, 20)


@pytest.mark.parametrize(("ttl", "left", "limit"), [(300, 200, 3), (6, 5, 2), (10, 1.5, 1.5)])
def test_longer_wait_of_a_session_in_use_is_bounded(ttl, left, limit):
    search, first, second, _ = search_after_failover()
    assert search.times_out(first, 0.6, True, ttl, left)
    assert [search.times_out(second, limit + more, True, ttl, left) for more in (-0.01, 0.01)] == [False, True]


def search_behind_round_robin(nodes, down, turn, is_frozen):
    """Returns the rounds that a search needs for the last node, after the first one has led."""
    members = [pb.Member(node=f"n{i}", address=f"n{i}:1") for i in range(nodes)]
    leader, search, rounds = members[-1].address, Search(("lb:1",)), 1
    search._random = random.Random(turn)
    search.welcomed(Route("n0:1", "lb:1"), pb.Welcome(node="n0", members=members, relays=True), 0)
    while rounds < 50:
        route = search.next(search.due)
        if not route:
            rounds += 1
            continue
        search.results[route] = "failed"
        if route.entry == "lb:1":
            turn = (turn + 1) % nodes
            node = int(route.address[1]) if route.relay else turn
            if turn in down or node in down:
                search.timeouts += is_frozen
            elif node == nodes - 1:
                break
            else:
                search.redirected(route, pb.NotLeader(leader_address=leader, members=members, relays=True))
    return rounds


@pytest.mark.parametrize("is_frozen", [False, True])
@pytest.mark.parametrize("nodes", [3, 4, 5, 7])
def test_search_finds_the_leader_at_any_turn_of_a_round_robin(nodes, is_frozen):
    for others in itertools.combinations(range(1, nodes - 1), (nodes - 3) // 2):
        for turn in range(nodes):
            rounds = search_behind_round_robin(nodes, {0, *others}, turn, is_frozen)
            assert rounds < (50 if is_frozen or others else 2), (others, turn)


def test_unwanted_grant_is_given_back_before_an_answer_of_its_frame_arrives():
    session, stream, order = Session(lambda: None, []), Mock(queued=0, written=0), []
    ledger = Ledger(session, 10)
    ledger.attach(stream, pb.Welcome(max_in_flight=10, max_frame_bytes=1_000))
    acquire = session.submit(pb.Command(), waits=True, give_back=lambda *_: order.append("release"))
    session.submit_query(pb.Query()).add_done_callback(lambda _: order.append("answer"))
    ledger.take(0)
    ledger.send(stream)
    acquire.abandon()

    ledger.receive(stream, pb.Results(results=[{"id": 1, "answer": {}}, {"id": 1, "outcome": {"done": {}}}]))
    ledger.deliver()

    assert order == ["release", "answer"]
