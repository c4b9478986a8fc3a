# SPDX-License-Identifier: Apache-2.0
"""Finds a request that ends each stream which carries it, as a proxy with a limit on sizes does."""

from __future__ import annotations

from collections.abc import Iterable
from functools import partial

from holdfast._core.call import Call, Failure
from holdfast._core.logs import log
from holdfast.errors import InvalidArgumentError

_MIN_BYTES = 4 << 10
_CUTS = 5
_ADVICE = "A proxy probably limits the size of requests: for nginx, set client_max_body_size 0."


class Cuts:
    """Counts the consecutive streams of a session that end without a reason from the node."""

    def __init__(self) -> None:
        self.reason = ""
        """Address and failure of the last welcomed stream, if it has ended in this way."""
        self._suspect: tuple[int, int] | None = None
        self._count = 0

    def culprit(self, unreceived: Iterable[Call]) -> tuple[Call, Failure] | None:
        """Takes the requests that a new stream must repeat. Returns the one to give up, if any, with its error."""
        reason, self.reason = self.reason, ""
        call = _first_large(unreceived) if reason else None
        suspect = (call.sort, call.number) if call else None
        self._suspect, self._count = suspect, self._count + 1 if suspect == self._suspect else 1
        if call is None or self._count < _CUTS:
            return None
        size = len(call.body)
        log.warning("call cuts its stream bytes=%d times=%d reason=%s. %s", size, _CUTS, reason, _ADVICE)
        text = f"The stream ended {_CUTS} times in a row while it carried this call of {size} bytes ({reason})."
        return call, partial(InvalidArgumentError, f"{text} The call had no effect. {_ADVICE}")


def _first_large(calls: Iterable[Call]) -> Call | None:
    before = 0
    for call in calls:
        if len(call.body) >= max(_MIN_BYTES, before):
            return call
        before += len(call.body)
    return None
