# SPDX-License-Identifier: Apache-2.0
"""Positions of watches, for programs that store them."""

from __future__ import annotations

import re
from dataclasses import dataclass

from holdfast.errors import CompactedError

_TEXT = re.compile(r"([0-9]{1,19})@([!-~]{1,256})")


@dataclass(frozen=True)
class WatchPosition:
    """A revision with the id of its cluster. `str` gives `REVISION@CLUSTER`, as in Java and on the command line."""

    cluster: str
    revision: int

    @classmethod
    def parse(cls, text: str) -> WatchPosition:
        """Returns the position with this text. Raises ValueError."""
        match = _TEXT.fullmatch(text)
        if not match or int(match[1]) >= 1 << 63:
            raise ValueError(f"{text[:300]!r} is no position. Pass REVISION@CLUSTER, as `str(batch.position)` gives.")
        return cls(match[2], int(match[1]))

    def __str__(self) -> str:
        return f"{self.revision}@{self.cluster}"


After = int | str | WatchPosition | None


def revision_in(cluster: str, after: After) -> int | None:
    position = WatchPosition.parse(after) if isinstance(after, str) else after
    if not isinstance(position, WatchPosition):
        return position
    if position.cluster != cluster:
        raise CompactedError(f"The position {position} is not from this cluster, {cluster}. Read a new baseline.")
    return position.revision
