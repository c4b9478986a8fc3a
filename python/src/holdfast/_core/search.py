# SPDX-License-Identifier: Apache-2.0
"""Chooses the node at which the client looks for the leader next."""

from __future__ import annotations

import math
import random
from collections.abc import Iterable

from holdfast._core import pb
from holdfast._core.wire import Route

_SUSPECT_SECONDS = 1.0
_DETOUR_SECONDS = 0.2
"""Limit for an address that never answered, while the grace period may run. Two slow attempts leave 0.5 s of it."""
_TIMEOUTS_PER_STEP = 8
"""Timeouts after which a limit grows, if they are no sign of a slow cluster."""


class Search:
    """Tries the routes in rounds, beginning with reported leaders. Only the session thread changes it."""

    def __init__(self, endpoints: tuple[str, ...], leader: Route | None = None) -> None:
        self.leader = leader
        """Route of the last Welcome."""
        self.members: dict[str, str] = {}
        self.due = 0.0
        self.timeouts = self._detours = 0
        self.round_trip = math.inf
        """Shortest time that the answer to a keep-alive has taken."""
        self.results: dict[Route, str] = {}
        self.strangers: set[str] = set()
        """Addresses at which another cluster has answered the last attempt."""
        self._endpoints = endpoints
        self._reached: set[str] = set()
        self._followers: list[Route] = []
        self._is_leader_gone = self._has_waited = False
        self._silent: Route | None = None
        """First follower of this search that has accepted a connection, but has not answered since."""
        self._is_outside = False
        self._needs_relay = bool(leader and leader.relay)
        """Whether the last Welcome came through a relay, except for one that only shortened a late return."""
        self._plan = self.routes()
        self._tried: set[Route] = set()
        self._skipped: set[Route] = set()
        self._pause = 0.0
        self._suspect = ("", 0.0)
        self._relays = False
        self._repeat: tuple[Route, int] | None = None
        self._trusted: Route | None = None
        """Route of the last Welcome or relay to a new leader, until it is silent or was repeated after a timeout."""
        self._fallback: Route | None = None
        """Indirect route of the last Welcome, until it has had one more attempt after a silent address."""
        self._past_silence: Route | None = None
        """Best route through a balancer whose leader is silent. Any attempt may meet that node, so it is repeated."""
        self._timed_out: Route | None = None
        """Route of the last attempt, if that has timed out."""
        self._leader_address = self._reported = ""
        """Addresses of the leader: from the last Welcome, and from the last redirect since."""
        self._random = random.SystemRandom()  # leaves the program's generator alone

    def routes(self) -> list[Route]:
        """Returns the known routes, beginning with that to the last leader."""
        leader = self.leader
        members = [each for each in self.members.values() if each in self._reached or not self._needs_relay]
        return list(dict.fromkeys(([leader] if leader else []) + [*map(Route, (*self._endpoints, *members))]))

    def balancer(self) -> str:
        """Returns the session's first address if it may be that of a balancer, and otherwise an empty text."""
        leader = self.leader
        return leader.entry if leader and leader.entry not in self.members.values() else ""

    def for_reads(self) -> list[Route]:
        """Returns the routes over which stale reads are spread. Behind a balancer, members may be unreachable."""
        balancer = self.balancer()
        given = (balancer, *self._endpoints)
        return [each for each in self.routes() if not balancer or each.entry in given or each.entry in self._reached]

    def reserve(self) -> list[Route]:
        """Returns the routes that follow `for_reads`. A balancer comes first, because it may choose another node."""
        balancer, usual = self.balancer(), self.for_reads()
        relays = [Route(each, balancer) for each in self.members.values() if balancer and self._relays]
        again = [Route(balancer)] if balancer else []
        return again + [each for each in relays + self.routes() if each not in usual]

    def for_watches(self) -> list[Route]:
        """Returns the routes that a watch tries. A balancer may choose a frozen node, and so gets several attempts."""
        usual = self.for_reads()
        return usual[:1] + usual + self.reserve() if self.balancer() else usual

    def next(self, now: float) -> Route | None:
        """Returns the route to try now, or None until the time `due`."""
        if now < self.due:
            return None
        repeat, self._repeat = self._repeat, None
        timed_out, self._timed_out = self._timed_out, None
        best = self._past_silence
        if best and timed_out and timed_out != best and (timed_out.address not in self._endpoints or best.relay):
            return best
        if repeat and repeat[1] == self.timeouts:  # a balancer may have chosen a dead node, and now chooses another
            return repeat[0]
        if repeat and repeat[0] == self._trusted:  # a search of unreachable members would outlast the grace period
            self._trusted = None
            return repeat[0]
        while self._plan:
            route = self._plan.pop(0)
            if route not in self._tried and (route.address != self._suspect[0] or now >= self._suspect[1]):
                self._tried.add(route)
                if self.members and route.entry not in self.members.values():
                    self._repeat = (route, self.timeouts)
                return route
        self._plan = [each for each in self.routes() if not each.relay or self._may_lead(each.address)]
        # Rounds of equal length could match a round robin, so that a route always meets the same failed node.
        relays = sorted(each for each in self._tried - self._skipped if each.relay)
        self._skipped = {each for each in relays if self._random.getrandbits(1)}
        self._tried = set(self._skipped)
        self._pause = min(0.5, 2 * self._pause + 0.02)
        self.due = now + self._pause * self._random.uniform(0.5, 1)
        return None

    def _may_lead(self, address: str) -> bool:
        return not self._past_silence and self._reported in ("", address)

    def times_out(self, route: Route, seconds: float, resumes: bool, ttl: float, left: float | None = None) -> bool:
        """Returns whether to give up Hello, and counts that. `ttl` is 0 unless a session that stays open is connected.

        After a failover, a whole fleet connects at once, and each repeated attempt makes the nodes slower. So a session
        waits longer for a follower of its last leader, once for each report of a new leader. It does so only if that
        leader is gone, because the grace period may run otherwise. A session in use passes the seconds that are `left`
        of its lease. It also needs a sign of overload, and leaves other attempts as much of the lease as it takes.
        """
        if ttl > 0:
            self._connected(route)
        is_detour = route.entry not in self._reached and route.entry not in self._endpoints
        if self._fallback and self.timeouts and is_detour and seconds > _DETOUR_SECONDS:
            self._plan.insert(0, self._fallback)
            self._tried, self._fallback = set(), None
            return True
        distant = min(1, 3 * self.round_trip) if self.round_trip < math.inf else 0  # the first bytes need two
        may_be_outside = self.balancer() or self._reached.isdisjoint(self.members.values())
        if is_detour and self.timeouts and may_be_outside:  # its silence is no sign of a slow cluster
            is_over = seconds > max(distant, min(3, 0.5 * (1 + self._detours // _TIMEOUTS_PER_STEP)))
            self._detours += is_over
            self._timed_out = route if is_over else None
            return is_over
        has_reached_follower = ttl > 0 and route in self._followers
        may_wait = self._is_leader_gone and not self._has_waited and (left is None or self._seems_overloaded(route))
        most = ttl / 3 if left is None else min(ttl / 3, 3, left)
        longer = most if has_reached_follower and may_wait else 0
        if seconds <= max(longer, distant, min(3, (0.5 if resumes else 1) * (1 + self._steps(route)))):
            return False
        self.timeouts += 1
        self._timed_out = route
        self._has_waited |= longer > 0
        if has_reached_follower and not self._silent:
            self._silent = route
        return True

    def _connected(self, route: Route) -> None:
        """Prefers the balancer no longer if another address works. It may be sticky, or only an alias of the leader."""
        if self._past_silence and route.entry != self._past_silence.entry:
            self._past_silence = None

    def _steps(self, route: Route) -> int:
        """Returns how far the limit of an attempt has grown."""
        if not self._past_silence or route.entry != self._past_silence.entry:
            return self.timeouts
        return self.timeouts // _TIMEOUTS_PER_STEP + self.timeouts % 2  # the other nodes may be slow

    def _seems_overloaded(self, follower: Route) -> bool:
        """Returns whether load explains the silence of a follower better than a failure.

        Without its leader and two followers, a cluster of up to six has no majority. A node that another one reports
        as the leader has just run.
        """
        leader = Route(self._reported)
        is_likely = follower == leader if leader in self._followers else follower != self._silent
        return self._silent is not None and is_likely

    def refused(self, route: Route) -> None:
        """Notes that a TCP connection has failed to open, without a timeout."""
        self._is_leader_gone |= route == self.leader

    def learn(self, members: Iterable[pb.Member]) -> None:
        self.members = {each.node: each.address for each in members if each.address} or self.members

    def redirected(self, source: Route, answer: pb.NotLeader) -> None:
        self.learn(answer.members)
        self._reached.add(source.entry)
        self._connected(source)
        self._repeat, self._reported = None, answer.leader_address
        is_new = Route(answer.leader_address) in self._followers
        self._is_leader_gone |= is_new or source == self.leader
        self._has_waited &= not is_new
        if source == self._silent:
            self._silent = None
        if (address := answer.leader_address) and Route(address, source.entry) not in self._skipped:
            routes = [Route(address)]
            if answer.relays and address not in self._reached:
                is_late = self.timeouts > 0 and address == self._leader_address  # the grace period runs
                prefers_relay = self._is_outside or self._needs_relay or is_late
                routes.insert(0 if prefers_relay else 1, Route(address, source.entry))
                if address != self._leader_address:  # a balancer may pass the attempt to the frozen former leader
                    self._trusted = Route(address, source.entry)
                    self._past_silence = self._past_silence and self._trusted
            self._plan[:0] = routes

    def welcomed(self, route: Route, welcome: pb.Welcome, now: float) -> None:
        self.learn(welcome.members)
        self._reached.add(route.entry)
        is_return = route.address == self._leader_address
        self._leader_address = self.members.get(welcome.node, "")
        # A balancer may have led to the leader by chance, after its own address had failed.
        has_failed = Route(self._leader_address) in self.results
        self._is_outside = (self._is_outside or has_failed) and self._reached.isdisjoint(self.members.values())
        self._needs_relay = bool(route.relay) and (self._needs_relay or self._is_outside or has_failed or not is_return)
        self.leader, self._relays = route, welcome.relays
        is_direct = route == Route(self._leader_address)
        # With equal logs, the smallest peer id is elected.
        followers = sorted((node + "~", address) for node, address in self.members.items() if node != welcome.node)
        self._followers = [Route(address) for _, address in followers if is_direct]
        self.end(now)

    def end(self, now: float) -> None:
        """Prepares the next search, because the client uses the route of the last Welcome."""
        self._trusted, self._reported, self._repeat = self.leader, "", None
        self._fallback = None if self.leader == Route(self._leader_address) else self.leader
        self._plan, self._tried, self._skipped = self.routes(), set(), set()
        self._plan[1:1] = self._followers[:1]
        self._is_leader_gone = self._has_waited = False
        self._silent = self._past_silence = None
        self.results, self.strangers = {}, set()
        self._pause = self.timeouts = self._detours = 0
        self.due = now + 0.1  # a node that ends each stream at once must not cause a busy loop

    def suspect(self, route: Route, now: float) -> None:
        """Avoids a leader that does not answer, while the others may still name it."""
        self._trusted = self._fallback = None
        if balancer := self.balancer():
            self._past_silence = Route(balancer)
            # That leader is tried again after a report, or in the next round.
            self._plan = [each for each in self._plan if each.address != self._leader_address]
        if len(self.members) > 1 and route.address in self.members.values():
            self._suspect = (route.address, now + _SUSPECT_SECONDS)

    def is_replaced(self) -> bool:
        """Returns whether another cluster has so many addresses that the client's cannot have a leader."""
        members = set(self.members.values())
        if self._reached & members:
            return 2 * len(members & self.strangers) > len(members)
        return self.strangers.issuperset(self._endpoints)

    def report(self) -> str:
        return "; ".join(f"{route}: {result}" for route, result in self.results.items())
