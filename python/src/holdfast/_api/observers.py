# SPDX-License-Identifier: Apache-2.0
"""Reports the leaders of an election."""

from __future__ import annotations

import contextlib
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from holdfast._api.callbacks import Listener
from holdfast._api.context import Failure
from holdfast._api.lifecycle import TICK_SECONDS, Lifecycle, LongLived
from holdfast._api.objects import SharedObject
from holdfast._api.plans import M, Plan
from holdfast._codec import Opaque
from holdfast._core import pb, threads
from holdfast._core.watch import WatchStream
from holdfast.errors import ObjectDeletedError


@dataclass(frozen=True)
class Leader:
    """The current term of an election."""

    value: Any
    token: int
    session: int


class Observer(LongLived[M]):
    """Observation of `Election.observe`. It uses one thread and one watch."""

    def __init__(self, election: SharedObject[M], listener: Callable[[Leader | None], object]) -> None:
        self._context, self._election = election._context, election
        self._listener = Listener(self._context.runner, listener)
        self._lifecycle = Lifecycle(self._context, f"observer of {election!r}")
        self._baseline: pb.Answer = None
        self._reported: bytes | None = None

    def _begin(self) -> Plan[Observer[M]]:
        self._baseline = yield from self._read()
        threads.start("holdfast-observer", lambda: self._lifecycle.repeat(self._follow))
        return self

    def close(self) -> None:
        """Ends the observation. It does not wait for a running listener, and is no coroutine."""
        self._lifecycle.end()

    def _exit(self, failed: bool) -> Plan[None]:
        self.close()
        yield from ()

    def _read(self) -> Plan[pb.Answer]:
        yield self._election._subscribe()
        answer = yield self._election._ask(get_leader={})
        if not (yield from self._election._inspect()).name:  # a value keeps the election, but it has no changes
            raise self._deleted()
        return answer

    def _follow(self) -> None:
        baseline, self._baseline = self._baseline or self._lifecycle.run(self._read()), None
        start, term = pb.StartWatch(feed=self._election._feed(), after=baseline.revision), baseline.election
        with contextlib.closing(WatchStream(self._context.link, start, on_stall=self._lifecycle.stalled)) as stream:
            self._report(term)
            while not self._lifecycle.ended:
                if (response := stream.next(TICK_SECONDS)) is not None:
                    self._lifecycle.succeeded()
                    for batch in response.batches:
                        self._report(term := self._after(term, batch))

    def _after(self, term: pb.ElectionAnswer, batch: pb.EventBatch) -> pb.ElectionAnswer:
        for event in batch.events:
            match event.WhichOneof("change"):
                case "granted":
                    grant = event.granted
                    term = pb.ElectionAnswer(token=grant.token, session=grant.session, value=grant.value)
                case "proclaimed":
                    term = pb.ElectionAnswer(token=term.token, session=term.session, value=event.proclaimed.value)
                case "released":
                    term = pb.ElectionAnswer()
                case "deleted":
                    raise self._deleted()
        return term

    def _report(self, term: pb.ElectionAnswer) -> None:
        if (serialized := term.SerializeToString()) != self._reported and not self._lifecycle.ended:
            self._reported, leader = serialized, None
            if term.token:
                [value] = self._lifecycle.run(self._context.decode_each([term.value]))
                leader = Leader(Opaque.of(term.value) if type(value) is Failure else value, term.token, term.session)
            self._listener(leader)

    def _deleted(self) -> Exception:
        return ObjectDeletedError(f"The election {self._election.name!r} was deleted. Open and observe it again.")
