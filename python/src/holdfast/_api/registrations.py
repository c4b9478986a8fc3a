# SPDX-License-Identifier: Apache-2.0
"""Entries of a dict that the client keeps written."""

from __future__ import annotations

import contextlib
import random
import threading
import time
from typing import Any

from holdfast import errors
from holdfast._api.lifecycle import TICK_SECONDS, Lifecycle, LongLived
from holdfast._api.objects import SharedObject
from holdfast._api.plans import M, Plan, Request, operation
from holdfast._codec.keys import identity
from holdfast._core import pb, threads
from holdfast._core.session import Session

_CHECK_SECONDS = 1.0
_REST_CHECK_SECONDS = 60.0
_CHECKS_PER_SECOND = 100
# A session that has a bound entry needs no right to remove it.
_GONE = (errors.SessionLostError, errors.ClientClosedError, errors.ObjectDeletedError, errors.PermissionDeniedError)


class Registration(LongLived[M]):
    """Entry that exists until `close`, the end of a `with` block, or the end of this process.

    The client reads it once a second. After a removal, a replacement or a lost session, it writes the entry again when
    the key is free. A deleted dict ends the registration, and so does a stale guard at such a write.
    While hundreds of sessions return to a new leader, the reads pause for at most the TTL of the session.
    """

    def __init__(self, target: SharedObject[M], entry: dict[str, pb.Value]) -> None:
        self._context, self._target, self._key = target._context, target, entry["key"]
        self._tag = random.SystemRandom().randrange(1, 1 << 63)
        binding = {"tag": self._tag}  # lets the cluster decide whether the entry is still this one
        self._first = target._command(binding=binding, put=entry)
        self._again = target._command(binding=binding, put_if_absent=entry)
        self._remove = pb.Command(dict={"object": target.id, "remove": {"key": self._key, "if_bound": binding}})
        self._lifecycle = Lifecycle(self._context, f"registration in {target!r}")
        self._keeper = self._context.link.keeper
        self._written_in: Session | None = None
        self._revision, self._checked_at = 0, time.monotonic()

    def _begin(self) -> Plan[Registration[M]]:
        request = Request(self._first, give_back=lambda _, session: session.submit(self._remove))
        self._revision = (yield request).revision
        self._written_in = request.call.session
        if not self._first.guards:  # a guard may be stale in the next session
            self._keeper.kept_tags.add(self._tag)
        self._context.registrars.setdefault(self._keeper, Registrar()).add((self._target.id, identity(self._key)), self)
        return self

    @property
    def registered(self) -> bool:
        """Whether the client has written the entry in its current session, and has found it at its last check."""
        session = self._written_in
        return not self._lifecycle.ended and session is not None and not session.ended

    @operation
    def close(self) -> Plan[None]:
        """Removes the entry, unless another write has replaced it. It ignores guards."""
        return self._exit(False)

    def _stop(self) -> None:
        self._lifecycle.end()
        self._keeper.kept_tags.discard(self._tag)

    def _next_request(self, interval: float) -> Request | None:
        """Sends a check or a write, if one is due."""
        if self._lifecycle.ended or not self._lifecycle.due:
            return None
        if self._keeper.welcome.rests_with_entries and not self._lifecycle.obstacle:
            interval = max(interval, _REST_CHECK_SECONDS)
        if not self.registered:
            request = Request(self._again)
        elif time.monotonic() >= max(self._checked_at + interval, self._keeper.deferred_until):
            request = self._target._ask(get={"key": self._key})
        else:
            return None
        self._checked_at = time.monotonic()
        request.submit(self._context.link)
        return request

    def _receive(self, request: Request) -> None:
        try:
            if request.message is self._again:
                self._rewritten(request)
            else:
                self._checked(request)
            self._lifecycle.succeeded()
        except Exception as error:
            self._lifecycle.failed(error)

    def _checked(self, request: Request) -> None:
        with contextlib.suppress(errors.PermissionDeniedError):  # a registration needs only the right to write
            found = request.call.result().dict.found
            if not found.HasField("value") or found.revision > self._revision:
                self._written_in = None
                raise errors.EntryLostError(f"Another call has removed or replaced the entry in {self._target!r}.")

    def _rewritten(self, request: Request) -> None:
        reply = request.call.result()
        if not reply.dict.done:
            raise errors.EntryLostError(f"Another entry has the key in {self._target!r}.")
        self._written_in, self._revision = request.call.session, reply.revision
        if self._lifecycle.ended:  # the removal may have been sent first
            request.call.session.submit(self._remove)

    def _exit(self, failed: bool) -> Plan[None]:
        self._stop()
        if (session := self._keeper.session).id:  # in a forked child, this session has ended
            with contextlib.suppress(*_GONE):
                yield Request(self._remove, session=session)
        else:  # the session that is being opened may have kept the entry
            session.submit(self._remove)


class Registrar:
    """The registrations of one client in one process. One thread serves them, and ends with the last one."""

    def __init__(self) -> None:
        self._mutex = threading.RLock()
        self._open: dict[object, Registration[Any]] = {}

    def add(self, place: object, registration: Registration[Any]) -> None:
        with self._mutex:
            if earlier := self._open.get(place):
                earlier._stop()
            elif not self._open:
                threads.start("holdfast-registrations", self._run)
            self._open[place] = registration

    def _run(self) -> None:
        while registrations := self._remaining():
            interval = max(_CHECK_SECONDS, len(registrations) / _CHECKS_PER_SECOND)
            for each, request in [(each, each._next_request(interval)) for each in registrations]:
                if request:
                    each._receive(request)
            threads.sleep(TICK_SECONDS)

    def _remaining(self) -> list[Registration[Any]]:
        with self._mutex:
            for place in [place for place, each in self._open.items() if each._lifecycle.ended]:
                self._open.pop(place)._stop()
            return list(self._open.values())
