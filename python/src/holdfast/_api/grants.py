# SPDX-License-Identifier: Apache-2.0
"""Records the locks and permits of a client, so that a release distinguishes a lost grant from a mistake."""

from __future__ import annotations

import threading
from typing import TYPE_CHECKING, Any

from holdfast._core import threads
from holdfast._core.session import Session

if TYPE_CHECKING:
    from holdfast._api.holds import Hold

Place = tuple[int, str, bool]
"""Identifies a lock: the id of the object, the key in a table, and whether it is a read lock."""

_SWEEP_ABOVE = 1_024
_mutex = threading.RLock()


def _in_child() -> None:
    global _mutex
    _mutex = threading.RLock()


threads.after_fork(_in_child)


class Grants:
    """Safe for use by multiple threads."""

    def __init__(self) -> None:
        self._holds: dict[Place, list[Hold[Any]]] = {}
        self._count, self._sweep_above = 0, _SWEEP_ABOVE
        self._permits: dict[int, dict[Session, int]] = {}
        self.forgotten: set[int] = set()
        """Ids of the objects with a lost hold that is no longer recorded."""

    def holds(self, place: Place) -> list[Hold[Any]]:
        """Returns the holds of a lock, the oldest first."""
        with _mutex:
            return list(self._holds.get(place, ()))

    def add(self, hold: Hold[Any]) -> None:
        with _mutex:
            if self._count > self._sweep_above:
                self._sweep()
            self._holds.setdefault(hold._place, []).append(hold)
            self._count += 1

    def remove(self, hold: Hold[Any]) -> None:
        with _mutex:
            holds = self._holds.get(hold._place, [])
            if hold in holds:
                holds.remove(hold)
                self._count -= 1
                if not holds:
                    del self._holds[hold._place]

    def _sweep(self) -> None:
        """Bounds the memory of a program that lets its leases end without a release."""
        for hold in [each for holds in self._holds.values() for each in holds if each._over() and not each._in_block]:
            self.forgotten.add(hold._place[0])
            self.remove(hold)
        self._sweep_above = max(_SWEEP_ABOVE, 2 * self._count)

    def count_permits(self, semaphore: int, session: Session, change: int) -> None:
        with _mutex:
            counts = self._permits.pop(semaphore, {})
            if (count := counts.pop(session, 0) + change) > 0:
                counts[session] = count
            if counts:
                self._permits[semaphore] = counts

    def take_permits(self, semaphore: int, session: Session, wanted: int) -> tuple[int, int]:
        """Forgets permits for a release: first those of `session`, then those of lost ones. Returns both numbers."""
        with _mutex:
            counts = dict(self._permits.get(semaphore, {}))
            held, lost = min(wanted, counts.pop(session, 0)), 0
            self.count_permits(semaphore, session, -held)
            for earlier, count in counts.items():
                taken = min(count, wanted - held - lost) if earlier.ended else 0
                self.count_permits(semaphore, earlier, -taken)
                lost += taken
            return held, lost
