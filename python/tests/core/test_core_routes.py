# SPDX-License-Identifier: Apache-2.0
import math
import random

import pytest

from holdfast._core import pb
from holdfast._core.search import Search
from holdfast._core.wire import Route

BALANCER = Route("lb:1")
DIRECT = [Route(f"{name}:1") for name in "abc"]
RELAYED = [Route(each.address, BALANCER.address) for each in DIRECT]


def welcomed(route):
    search = Search((route.entry,))
    members = [pb.Member(node=name, address=f"{name}:1") for name in "abc"]
    search.welcomed(route, pb.Welcome(node="a", members=members, relays=True), 0)
    return search


def test_reads_and_watches_try_a_balancer_before_addresses_that_were_never_reached():
    search = welcomed(BALANCER)
    assert (search.for_reads(), search.reserve()) == ([BALANCER], [BALANCER, *RELAYED, *DIRECT])
    assert search.for_watches() == [BALANCER] * 3 + RELAYED + DIRECT


def test_reads_and_watches_use_all_members_without_a_balancer():
    search = welcomed(DIRECT[0])
    assert (search.for_reads(), search.for_watches(), search.reserve()) == (DIRECT, DIRECT, [])


@pytest.mark.parametrize(("reported", "returns"), [("b:1", False), ("a:1", True), ("", True)])
def test_search_relays_to_its_last_leader_until_a_node_reports_another(reported, returns):
    search = welcomed(RELAYED[0])
    assert search.next(1) == RELAYED[0]
    search.redirected(BALANCER, pb.NotLeader(leader_address=reported, relays=True))
    assert (RELAYED[0] in [search.next(now) for now in range(2, 50)]) == returns


@pytest.mark.parametrize(("round_trip", "limit"), [(math.inf, 0.5), (0.16, 0.5), (0.3, 0.9), (5, 1)])
def test_first_limit_follows_the_round_trip(round_trip, limit):
    search = welcomed(BALANCER)
    search.round_trip = round_trip
    assert [search.times_out(BALANCER, limit + more, True, 0) for more in (-0.01, 0.01)] == [False, True]


def test_relay_to_a_new_leader_is_repeated_once_after_a_timeout():
    search = welcomed(RELAYED[0])
    search.redirected(BALANCER, pb.NotLeader(leader_address="b:1", relays=True))
    for now in 1, 2:
        assert search.next(now) == RELAYED[1] and search.times_out(RELAYED[1], 9, True, 0)
    assert search.next(3) == DIRECT[1]


def test_limit_for_unreachable_members_grows_slowly():
    search = welcomed(BALANCER)
    search.suspect(BALANCER, 0)
    assert [search.times_out(DIRECT[1], 0.51, True, 0) for _ in range(10)] == [True] * 9 + [False]
    assert search.times_out(BALANCER, 1.01, True, 0)


def seconds_until_timeout(search, route, resumes=True):
    return next(step / 20 for step in range(100) if search.times_out(route, step / 20, resumes, 0))


def seconds_past_a_frozen_leader(session, members_drop_packets, seed):
    """The leader a freezes at 0 s, and b leads from 2 s. The balancer chooses any of the three nodes."""
    search, choice, now = welcomed(session), random.Random(seed), 1.2
    search._random = choice
    search.suspect(session, now)
    while now < 60:
        if not (route := search.next(now)):
            now = search.due
        elif route.entry != BALANCER.address:
            now += seconds_until_timeout(search, route) if members_drop_packets else 0
        elif DIRECT[0].address in (entry := choice.choice(DIRECT).address, route.address):
            now += seconds_until_timeout(search, route)
        elif now > 2 and (route.address if route.relay else entry) == "b:1":
            break
        else:
            search.redirected(route, pb.NotLeader(leader_address="b:1" if now > 2 else "a:1", relays=True))
    return now


@pytest.mark.parametrize("session", [BALANCER, RELAYED[0]])
@pytest.mark.parametrize("members_drop_packets", [False, True])
def test_search_passes_a_frozen_leader_behind_a_balancer(session, members_drop_packets):
    times = sorted(seconds_past_a_frozen_leader(session, members_drop_packets, seed) for seed in range(500))
    assert times[494] < 9.5, "more than one search in a hundred outlasts the lease of a TTL of 10 s"


def test_search_relays_to_a_silent_leader_only_after_a_report():
    search = welcomed(RELAYED[0])
    search.suspect(RELAYED[0], 0)
    assert RELAYED[0] not in [search.next(now) for now in range(2, 20)]
    search.redirected(BALANCER, pb.NotLeader(leader_address="a:1", relays=True))
    assert search.next(20) == RELAYED[0]


def test_first_search_during_an_election_spends_little_time_on_unreachable_members():
    search = Search((BALANCER.address,))
    search.redirected(BALANCER, pb.NotLeader(members=[pb.Member(node=name, address=f"{name}:1") for name in "abc"]))
    assert sum(seconds_until_timeout(search, route, resumes=False) for route in DIRECT) < 2.5


def test_search_leaves_a_silent_balancer_alone_once_a_member_answers():
    search = welcomed(BALANCER)
    search.suspect(BALANCER, 0)
    assert search.times_out(search.next(1), 9, True, 0)
    search.redirected(search.next(2), pb.NotLeader(leader_address="a:1"))
    assert search.times_out(search.next(3), 9, True, 0)
    assert search.next(4) == DIRECT[2]
