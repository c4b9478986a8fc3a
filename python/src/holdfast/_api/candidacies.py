# SPDX-License-Identifier: Apache-2.0
"""Candidates that campaign again after each term."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from holdfast._api import callbacks
from holdfast._api.callbacks import Listener
from holdfast._api.lifecycle import TICK_SECONDS, Lifecycle, LongLived
from holdfast._api.plans import Block, M, Plan, Request, operation
from holdfast._core import pb, threads
from holdfast.errors import ClientClosedError, HoldfastError

if TYPE_CHECKING:
    from holdfast._api.elections import Election, Leadership

_HEAD_START_SECONDS = 0.25  # a short `on_elected` returns before `on_lost` begins, even in a short term
_REST_SECONDS = 0.25  # a listener that always fails must not cause a busy loop


class Candidacy(LongLived[M]):
    """Candidate of `Election.nominate`. It uses one thread, and a second one while `on_elected` runs.

    Close it before its client, because the end of the session elects the successor immediately.
    """

    def __init__(
        self,
        election: Election[M],
        value: pb.Value,
        on_elected: Callable[[Any], object] | None,
        on_lost: Callable[[Any], object] | None,
    ) -> None:
        self._context, self._election, self._value = election._context, election, value
        self._on_elected, self._on_lost = (
            None if each is None else Listener(self._context.runner, each, self) for each in (on_elected, on_lost)
        )
        self._lifecycle = Lifecycle(self._context, f"candidacy in {election!r}")
        self._campaign: Request | None = None
        self._term: Leadership[M] | None = None

    def _begin(self) -> Plan[Candidacy[M]]:
        self._campaign = yield from self._enqueue()
        self._thread = threads.start("holdfast-candidacy", self._run)
        return self

    @property
    def term(self) -> Leadership[M] | None:
        """The current term, or None unless this candidate leads."""
        term = self._term
        return term if term and term.is_leader and not self._lifecycle.ended else None

    @property
    def is_leader(self) -> bool:
        return self.term is not None

    @operation
    def close(self) -> Plan[None]:
        """Ends a term, waits for both listeners, and withdraws. If one of the listeners calls it, it does not wait."""
        return self._exit(False)

    def _exit(self, failed: bool) -> Plan[None]:
        self._lifecycle.end()
        if term := self._term:
            term._over = True
        if callbacks.source.get() is not self and not self._lifecycle.inherited:
            yield Block(self._thread.join)

    def _enqueue(self) -> Plan[Request]:
        """Sends a campaign, and returns when the cluster has accepted it."""
        request = self._election._campaign(self._value, None)
        call = request.submit(self._context.link)
        try:
            # No term has the token 0. The outcome of this command follows a refusal of the campaign.
            yield Request(self._election._term("resign", 0), session=call.session)
            if call.done():
                call.result()
        except BaseException:
            call.abandon()
            raise
        return request

    def _run(self) -> None:
        self._lifecycle.repeat(self._attempt)
        if self._campaign and not self._lifecycle.inherited:
            self._campaign.call.interrupt()
        with contextlib.suppress(HoldfastError, ValueError):  # the end interrupts only the wait for the resignation
            self._resign()

    def _attempt(self) -> None:
        lifecycle = self._lifecycle
        if self._term:
            self._resign()
            threads.sleep(_REST_SECONDS)
            return
        campaign, self._campaign = self._campaign or lifecycle.run(self._enqueue()), None
        lifecycle.succeeded()
        term = self._term = lifecycle.run(self._election._win(campaign))
        if self.is_leader:
            self._lead(term)

    def _lead(self, term: Leadership[M]) -> None:
        work = threads.start("holdfast-leader", lambda: self._report(self._on_elected, term))
        work.join(_HEAD_START_SECONDS)
        while self.is_leader:
            term._end.wait(TICK_SECONDS / 2)
        term._over = True
        threads.stop_if_inherited()
        self._report(self._on_lost, term)
        work.join()

    def _report(self, listener: Listener | None, term: Leadership[M]) -> None:
        try:
            if listener and not listener(term):
                term._over = True
        except ClientClosedError as error:
            self._lifecycle.end(error)

    def _resign(self) -> None:
        if self._term:
            self._lifecycle.run(self._term._exit(False))
            self._term = None
