# SPDX-License-Identifier: Apache-2.0
"""Entries of a dict that the client writes in each of its sessions."""

from __future__ import annotations

import contextlib
import itertools

from holdfast import errors
from holdfast._api.objects import SharedObject
from holdfast._api.plans import M, Plan, Request, Scoped, operation
from holdfast._codec.keys import identity
from holdfast._core import pb
from holdfast._core.call import Call, log
from holdfast._core.session import Session

_TAGS = itertools.count(1)
# A session that has a bound entry needs no right to remove it.
_GONE = (errors.SessionLostError, errors.ClientClosedError, errors.ObjectDeletedError, errors.PermissionDeniedError)


class Registration(Scoped[M]):
    """Entry that exists until `close`, the end of a `with` block, or the end of this process.

    After a lost session, the client tries once a second to write it, and succeeds when the key is free. A deleted dict
    or a stale guard then closes the registration.
    """

    def __init__(self, target: SharedObject[M], entry: dict[str, pb.Value]) -> None:
        self._context, self._target = target._context, target
        self._renewals, self._place = self._context.link.keeper.renewals, (target.id, identity(entry["key"]))
        binding = {"tag": next(_TAGS)}  # lets the cluster decide whether the entry is still this one
        self._first = target._command(binding=binding, put=entry)
        self._again = target._command(binding=binding, put_if_absent=entry)
        self._remove = pb.Command(dict={"object": target.id, "remove": {"key": entry["key"], "if_bound": binding}})
        self._written_in: Session | None = None
        self._warned_in: Session | None = None
        self._last: Call | None = None

    def _begin(self) -> Plan[Registration[M]]:
        request = Request(self._first, give_back=lambda _, session: session.submit(self._remove))
        yield request
        self._last, self._written_in = request.call, request.call.session
        self._renewals[self._place] = self._renew
        return self

    @property
    def registered(self) -> bool:
        """Whether the client has written the entry in its current session. Another write may have replaced it."""
        return self._is_open() and self._written_in is not None and not self._written_in.ended

    @operation
    def close(self) -> Plan[None]:
        """Removes the entry, unless another write has replaced it. It ignores guards."""
        return self._exit(False)

    def _is_open(self) -> bool:
        return self._renewals.get(self._place) == self._renew

    def _stop(self) -> None:
        if self._is_open():
            self._renewals.pop(self._place, None)

    def _renew(self, session: Session) -> None:
        if session is not self._written_in and self._last and self._last.done():
            self._last = session.submit(self._again)
            self._last.add_done_callback(self._renewed)

    def _renewed(self, call: Call) -> None:
        try:
            if call.result().dict.done:
                self._written_in = call.session
                if not self._is_open():  # the removal may have been sent first
                    call.session.submit(self._remove)
        except (errors.ObjectDeletedError, errors.StaleTokenError) as error:
            log.warning("registration closed dict=%r reason=%s", self._target, error)
            self._stop()
        except errors.HoldfastError as error:
            if self._warned_in is not call.session:
                self._warned_in = call.session
                log.warning("registration not written, retrying dict=%r reason=%s", self._target, error)

    def _exit(self, failed: bool) -> Plan[None]:
        self._stop()
        if self._last:
            with contextlib.suppress(*_GONE):
                yield Request(self._remove, session=self._last.session)
