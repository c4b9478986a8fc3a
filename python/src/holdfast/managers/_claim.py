# SPDX-License-Identifier: Apache-2.0
"""Lets only one server at a time use an address, as a socket does. Its entry in the anchor ends with its session."""

from __future__ import annotations

import errno
import os
import secrets
import socket
import time

from holdfast._core import pb
from holdfast._core.call import Call
from holdfast._core.link import Link
from holdfast.errors import HoldfastError
from holdfast.managers._anchor import CLOSE_SECONDS

MARGIN_SECONDS = 3.0
_LONGEST_REST_SECONDS = 5.0


class Claim:
    def __init__(self, anchor: int) -> None:
        self._anchor = anchor
        self._own = f"process {os.getpid()} on {socket.gethostname()} (start {secrets.token_hex(4)})"
        self._session = 0

    def _send(self, link: Link) -> Call:
        entry = {"key": {"text": "server"}, "value": {"text": self._own}}
        return link.submit(pb.Command(dict={"object": self._anchor, "put_if_absent": entry, "binding": {"tag": 1}}))

    def _rival(self, call: Call) -> str:
        holder: str = call.result().dict.previous.text
        if not holder:
            self._session = call.session.id
        return "" if holder == self._own else holder

    def acquire(self, link: Link, name: str) -> None:
        """Raises OSError if another server runs. Waits for the grace period first, because it may have crashed."""
        deadline = time.monotonic() + link.limits.grace_millis / 1000 + MARGIN_SECONDS
        if link.limits.rests_with_entries:
            deadline += _LONGEST_REST_SECONDS
        while rival := self._rival(self._send(link)):
            if time.monotonic() > deadline:
                raise OSError(
                    errno.EADDRINUSE,
                    f"The manager {name} runs in {rival}. Use another port. If that machine has failed, start again "
                    "after the TTL of its session.",
                )
            time.sleep(0.2)

    def renew(self, link: Link) -> None:
        """Writes the entry again in a new session, unless another server has taken over."""
        if self._session != link.session.id:
            self._rival(self._send(link))

    def is_valid(self, link: Link) -> bool:
        """Returns whether the cluster confirms within 10 s that no other server has taken over."""
        for _ in range(2):  # the first call may find the session lost
            try:
                return (call := self._send(link)).wait(CLOSE_SECONDS) and not self._rival(call)
            except HoldfastError:
                continue
        return False
