# SPDX-License-Identifier: Apache-2.0
"""The session thread: connects to the leader, moves requests and results, and replaces a lost session."""

from __future__ import annotations

import os
import socket
import threading
import time
from collections.abc import Callable
from functools import partial

from holdfast import errors
from holdfast._core import logs, pb, polls, threads
from holdfast._core.call import Failure, log
from holdfast._core.finalizers import Shield
from holdfast._core.former import Former
from holdfast._core.heartbeat import Heartbeat
from holdfast._core.ledger import Ledger
from holdfast._core.loan import LOAN_SECONDS, Loan
from holdfast._core.search import Search
from holdfast._core.session import Session, SessionState
from holdfast._core.settings import Settings
from holdfast._core.stream import Stream
from holdfast._core.wire import Bell, Route

CLOSED = partial(errors.ClientClosedError, "The client is closed. A call in progress may or may not have taken effect.")
_TICK_SECONDS = 0.1
_CLOSE_SECONDS = 2.5
_HANDSHAKES_SECONDS = 1.0  # until then, bytes restart the limit of Hello: a relay and TLS need round trips
_RENEW_SECONDS = 1.0
_MAX_LOST_RECEIVED = 32_768
_MAX_KEPT_TAGS = 1_024


class Keeper:
    """The sessions of one link in one process. Other threads use only its public members."""

    def __init__(self, settings: Settings, parent: Keeper | None = None) -> None:
        self.process = os.getpid()
        self._shield = Shield()
        self.session = self.successor = Session(self._wake, self._shield.spent)
        """`successor` takes the calls of a thread that sees the loss of `session` before the session thread."""
        self.welcome: pb.Welcome = parent.welcome if parent else None
        self.cluster: str = parent.cluster if parent else settings.cluster
        self.search: Search = Search(settings.endpoints, parent.search.leader if parent else None)
        self.listeners: list[tuple[Callable[[SessionState], object], threads.Lane]] = []
        self.renewals: dict[object, Callable[[Session], object]] = {}
        """Functions that run on this thread once a second, while it has a leader. They must not block or raise."""
        self.kept_tags: set[int] = set()
        """Tags of the bound entries that pass from a lost session to the next one."""
        self.deferred_until = 0.0
        """Time by `time.monotonic` before which the leader should get no checks of entries."""
        self.close_by: float | None = None
        self.loan: Loan | None = None
        self._settings = settings
        self._ledger = Ledger(self.session, settings.max_queued)
        self._threads: list[threading.Thread] = []
        self._owner = threading.Lock()
        self._bell: Bell | None = None
        self._stream: Stream | None = None
        self._heartbeat: Heartbeat | None = None  # set while the stream is welcomed
        self._former = Former()
        self._lost: dict[str, object] = {}
        self._reported = SessionState.LOST
        self._sent_close = self._finished = self._observed = self._was_idle = False
        # The clock of the timers leaves out pauses of this thread, such as a held GIL. They are no fault of the node.
        self._now = self._ticked_at = self._attempt_at = 0.0
        self._real = self._renewed_at = self._tended_at = self._hello_at = time.monotonic()

    def _wake(self) -> None:
        if bell := self._bell:
            bell.ring()
        elif not self._owner.locked() and (not self._threads or self._threads[-1].ident == threading.get_ident()):
            # Until a thread has its shield, a finalizer may run on it and make a call. Another one then takes over.
            self._threads.append(threads.start("holdfast-start", self._run))

    def observe(self) -> None:
        """Ends a rest, so that a program which follows the state notices a failure in time."""
        if not self._observed and (bell := self._bell):
            self._observed = True
            bell.ring()

    def close(self) -> None:
        begun = time.monotonic()
        if self._threads and not self.close_by:
            logs.lane.flush(begun + 0.5)  # first, because a handler may need this client
        self.close_by = self.close_by or begun + _CLOSE_SECONDS
        if not self._threads and self._owner.acquire(blocking=False):
            self.session.end(CLOSED)
        elif self._bell:
            self._wake()
        for thread in self._threads:
            threads.join(thread, self.close_by + 0.5 - time.monotonic())
        self._shield.spent.clear()
        deadline = min(self.close_by, time.monotonic()) + 0.5
        for _, lane in self.listeners.copy():
            lane.flush(deadline)

    def _run(self) -> None:
        self._shield.cover_this_thread()
        if not self._owner.acquire(blocking=False):  # two first calls have each started a thread
            return
        threading.current_thread().name = "holdfast-session"
        logs.in_transport.set(True)
        self._own(self.session)
        while not self._finished:
            try:
                self._turn()
            except BaseException as error:  # such as MemoryError; the sequence may have a gap now
                threads.stop_if_inherited()
                log.exception("session thread failed")
                self._lose(f"the client failed with {error!r}")
                threads.sleep(_TICK_SECONDS)
        self._leave("the client is closed")
        self._former.close()
        self._ledger.end(CLOSED)
        self.successor.end(CLOSED)
        self._bell = None
        self._report(SessionState.CLOSED)
        threading.current_thread().name = "holdfast-end"

    def _own(self, session: Session) -> None:
        successor = Session(self._wake, self._shield.spent)
        for each in session, successor:
            each.thread, each.native_thread = threading.get_ident(), threading.get_native_id()
        self.session, self.successor = session, successor

    def _turn(self) -> None:
        if self._real - self._tended_at > _RENEW_SECONDS:
            self._tended_at = self._real
            self._shield.tend()
        bell = self._bell = self._bell or Bell()
        bell.armed = True
        self._ledger.take(self._now)
        if (heartbeat := self._heartbeat) and not heartbeat.used:
            if heartbeat.rest_end:  # a rest is no silence of the node
                heartbeat.answered_at = heartbeat.bytes_at = self._now
            if self._is_in_use():
                self._observed = False
                heartbeat.use()
        due = not heartbeat or self._real >= heartbeat.due
        if due or self.close_by or self._now - self._ticked_at >= _TICK_SECONDS / 2:
            self._tick()
        poll = polls.new()
        poll.register(bell.reader, polls.READ)
        timeout = _TICK_SECONDS
        stream, heartbeat = self._stream, self._heartbeat
        if stream:
            self._write(stream)
            stream.register(poll)
            if heartbeat and heartbeat.stream:
                heartbeat.stream.register(poll)
            elif heartbeat and heartbeat.rest_end and not self._shield.spent:
                timeout = max(0, heartbeat.rest_end - time.monotonic())
            self._ledger.deliver(stream.written)  # last, because the callers need the GIL, which `poll` releases
        elif self.search.due > self._now:
            timeout = min(timeout, self.search.due - self._now)
        if stream and heartbeat and self._may_lend(stream):
            self._lend(stream, heartbeat, bell, poll)
            if stream is not self._stream:
                return
            timeout = 0
        ready = poll.poll(0 if self._finished or (stream and stream.failure) else timeout * 1000)
        self._advance()
        for descriptor, events in ready:
            if descriptor == bell.reader:
                bell.drain()
            elif stream and descriptor == stream.wire.fileno():
                if events != polls.WRITE:
                    self._read(stream, stream.receive())
            elif heartbeat:
                heartbeat.serve(self._now)
        if stream and stream.failure and stream is self._stream:
            if self._heartbeat:
                self._ledger.cuts.reason = f"{stream.route}: {stream.failure}"
            elif not stream.wire.is_connected:
                self.search.refused(stream.route)
            self._former.attempt_failed(stream)
            self._leave(stream.failure)

    def _is_in_use(self) -> bool:
        return bool(self._observed or self.listeners or self.close_by) or not self._ledger.is_idle()

    def _advance(self) -> None:
        real = time.monotonic()
        self._now += min(real - self._real, 2 * _TICK_SECONDS)
        self._real = real

    def _may_lend(self, stream: Stream) -> bool:
        if self._real - self.session.awaited_at > LOAN_SECONDS or threads.green():  # greenlets switch cheaply
            return False
        return self._ledger.is_idle() and stream.queued == stream.written and not (stream.failure or self.close_by)

    def _lend(self, stream: Stream, heartbeat: Heartbeat, bell: Bell, poll: polls.Poll) -> None:
        loan = self.loan = self.loan or Loan(stream, bell, self._ledger)
        self.session.run_directly = loan.run
        poll.unregister(stream.wire.fileno())
        heartbeat.use()
        loan.lend()
        try:
            self._await_return(loan, heartbeat, bell, poll)
        finally:
            usable = loan.take_back()
        if not usable:
            return self._leave("a caller was interrupted while it used the connection", keep_open=True)
        stream.register(poll)
        self._ledger.take(self._now)
        if loan.answered_at:
            heartbeat.answered_at = heartbeat.bytes_at = self._now
        if loan.frames:
            self._read(stream, loan.frames)

    def _await_return(self, loan: Loan, heartbeat: Heartbeat, bell: Bell, poll: polls.Poll) -> None:
        """Lets a loan last until the next keep-alive, while its callers get results."""
        second = heartbeat.stream
        while True:
            ready = dict(poll.poll(1000 * min(LOAN_SECONDS, max(0.01, heartbeat.due - self._real))))
            self._advance()
            if bell.reader in ready or loan.frames or self._real >= heartbeat.due:
                return
            if ready:
                heartbeat.serve(self._now)
                if not second or second.wire.fileno() not in ready:
                    poll.unregister(*ready)  # the socket is closed
                    return
                second.register(poll)
            elif self._real - loan.answered_at > LOAN_SECONDS / 2:
                return

    def _write(self, stream: Stream) -> None:
        if stream.queued != stream.written:  # makes room for requests
            stream.flush()
        if self._heartbeat and not self._sent_close:
            self._ledger.send(stream)
            if self.close_by:
                self._sent_close = self._ledger.close(stream)
        stream.flush()

    def _tick(self) -> None:
        now = self._ticked_at = self._now
        if self.session.ended:
            self._lose("no leader has confirmed it for its time to live")
        self._report(self.session.state)
        if not self.session.id:
            self._ledger.reject(self._unavailable(), now - self._settings.connect_timeout)
        if self._stream:
            self._check(self._stream, now)
        self._former.serve()
        # An attempt must end first, because its Hello may be about to replace the former connection.
        if not self._stream and not self.close_by and (answered := self._former.take_if_answered()):
            self._stream, self._heartbeat, frames = answered
            self.search.end(now)
            self._read(self._stream, frames)
        needed = self.session.id or self._lost or self._ledger.unsent or self.session.inbox
        needed = needed or (bool(self.renewals) and not self.close_by)
        if self.close_by and (not needed or time.monotonic() > self.close_by):
            self._finished = True
        while needed and not self._finished and not self._stream and (route := self.search.next(now)):
            self._attempt(route)

    def _check(self, stream: Stream, now: float) -> None:
        if not self._heartbeat:
            ttl = self.session.ttl if self.session.id and stream.wire.is_connected and not self.close_by else 0
            left = None if self._was_idle and not self._is_in_use() else self.session.seconds_left
            if self.search.times_out(stream.route, now - self._attempt_at, bool(self.session.id), ttl, left):
                self._leave("no answer")
        elif self._heartbeat.is_silent(now):
            self.search.suspect(stream.route, now)
            self._leave("the leader does not answer", keep_open=True, may_return=True)
        elif self._heartbeat.is_dropped(now):
            self._leave("the connection receives nothing", keep_open=True, may_return=True)
        elif not self._sent_close:
            self._heartbeat.tick(now, not self._ledger.is_idle())
            if self._real - self._renewed_at > _RENEW_SECONDS:
                self._renewed_at = self._real
                for renew in (renewals := self.renewals.copy()).values():
                    renew(self.session)
                if renewals != self.renewals:
                    self._shield.spent.append(renewals)

    def _unavailable(self) -> Failure:
        return partial(
            errors.ClusterUnavailableError,
            f"No session could be opened within {self._settings.connect_timeout:g} s. Nothing was sent. At each "
            f"address: {self.search.report()}. Check the addresses, and that a majority of the nodes runs.",
        )

    def _attempt(self, route: Route) -> None:
        self.search.strangers.discard(route.address)
        try:
            self._stream = Stream(self._settings, route, "Sessions/Connect", pb.ServerFrame)
        except (OSError, ValueError) as error:
            self.search.results[route] = str(error)
            if isinstance(error, ConnectionRefusedError):
                self.search.refused(route)
            return
        self.search.results.setdefault(route, "no answer")
        hello = pb.Hello(
            version=1,
            client_name=self._settings.name or f"python-{os.getpid()}",
            host=socket.gethostname(),
            ttl_millis=max(1, round(self._settings.ttl * 1000)),
            cluster=self.cluster,
            acknowledges_at_once=True,
            accepts_notices=True,
            **({"resume": self.welcome.session} if self.session.id else self._lost),
        )
        if hello.HasField("lost_session") and not self.close_by:
            hello.kept_tags.extend(list(self.kept_tags)[:_MAX_KEPT_TAGS])
        self._hello_at, self._attempt_at = time.monotonic(), self._now
        self._stream.send(pb.ClientFrame(hello=hello).SerializeToString())

    def _read(self, stream: Stream, frames: list[pb.ServerFrame]) -> None:
        if self._heartbeat:
            self._heartbeat.bytes_at = self._now
        elif self._real - self._hello_at < _HANDSHAKES_SECONDS:
            self._attempt_at = self._now
        for frame in frames:
            if self.session.ended:  # no caller may get a grant of an expired lease
                self._lose("no leader has confirmed it for its time to live")
            if stream is not self._stream:
                return
            case, heartbeat = frame.WhichOneof("frame"), self._heartbeat
            if case == "results" and heartbeat:
                heartbeat.answered_at = self._now
                self._ledger.receive(stream, frame.results)
            elif case == "keep_alive" and heartbeat:
                heartbeat.answered(frame.keep_alive, self._now)
            elif case == "notice":
                self._attempt_at = self._now
                self.search.learn(frame.notice.members)
                if heartbeat:
                    heartbeat.notice(frame.notice)
            elif case == "welcome" and not heartbeat:
                self._welcomed(stream, frame.welcome)
            elif case == "not_leader":
                self._redirected(stream.route, frame.not_leader)
            elif case == "refused":
                self._refused(frame.refused)
            elif case == "session_ended":
                self._lose("the cluster has ended it")

    def _welcomed(self, stream: Stream, welcome: pb.Welcome) -> None:
        self.search.welcomed(stream.route, welcome, self._now)  # first: a watch that sees the new node needs its route
        self.welcome, self.cluster, self._lost = welcome, self.cluster or welcome.cluster, {}
        self._former.close()
        self.session.welcomed(welcome, self._hello_at)
        log.debug("session connected session=%d address=%s", self.session.id, stream.route)
        self._heartbeat = Heartbeat(self._settings, self.session, stream, welcome, self._now)
        self.deferred_until = self._heartbeat.deferred_until
        self._heartbeat.tick(self._now)
        self._ledger.attach(stream, welcome)
        self._report(self.session.state)

    def _redirected(self, route: Route, answer: pb.NotLeader) -> None:
        if not self.cluster or answer.cluster in ("", self.cluster):
            if self.session.id and answer.leader not in ("", self.welcome.node):
                self._former.give_up()
            self.search.redirected(route, answer)
            self._leave(f"the node does not lead, and names {answer.leader_address or 'no node'} as the leader")
            return
        self._leave(f"a node of another cluster answers, {answer.cluster}")
        self.search.strangers.add(route.address)
        if self.search.is_replaced():
            if self.session.id or self.close_by:
                self._lose(f"the cluster {answer.cluster} has replaced its cluster")
            text = (
                f"This client belongs to the cluster {self.cluster}, but the cluster {answer.cluster} answers at "
                f"{route}. Nothing was sent. Connect a new client, and open the objects again."
            )
            self._ledger.reject(partial(errors.OtherClusterError, text))

    def _refused(self, refused: pb.StreamRefused) -> None:
        was_hello = not self._heartbeat
        self._leave(f"the node refused the session: {refused.detail}")
        if "limits.connections" in refused.detail:  # the node counts the silent connection too
            self._former.make_room()
        if self.session.id:
            if was_hello and not refused.retry:
                self._lose(f"the cluster refused to resume it: {refused.detail.rstrip('.')}")
        elif refused.unauthenticated:
            text = f"The cluster refused the credentials: {refused.detail} Nothing was sent."
            self._ledger.reject(partial(errors.AuthenticationError, text))

    def _leave(self, why: str, keep_open: bool = False, may_return: bool = False) -> None:
        if self._heartbeat:
            self._was_idle = self._heartbeat.is_idle
            self.search.round_trip = min(self.search.round_trip, self._heartbeat.round_trip)
            self._heartbeat.close()
            self.session.end_rest()
        if stream := self._stream:
            if not self.close_by:  # a handler may need this client
                log.debug("connection left address=%s reason=%s", stream.route, why)
            self.search.results[stream.route] = why
            if keep_open:
                self._former.keep(stream, self._heartbeat if may_return else None)
            else:
                stream.close()
        self._stream, self._heartbeat, self.loan, self._sent_close = None, None, None, False
        self._ledger.deliver()

    def _lose(self, why: str) -> None:
        self._leave(why)
        self._former.close()
        if self.close_by:
            self._finished = True
            return
        lost, ledger = self.session, self._ledger
        log.warning("session lost session=%d reason=%s", lost.id, why)
        if lost.id:
            received = ledger.unconfirmed()[-_MAX_LOST_RECEIVED:]
            self._lost = {"lost_session": self.welcome.session, "lost_received": received}
        self._own(self.successor)
        self._ledger = Ledger(self.session, self._settings.max_queued)
        text = (
            f"Session {lost.id} was lost: {why}. The call may or may not have taken effect. New calls use a new "
            "session, which holds none of the grants of this one."
        )
        ledger.end(partial(errors.SessionLostError, text))
        self._report(SessionState.LOST)

    def _report(self, state: SessionState) -> None:
        if state is not self._reported:
            self._reported = state
            for listener, lane in self.listeners.copy():
                lane.post(listener, state)
