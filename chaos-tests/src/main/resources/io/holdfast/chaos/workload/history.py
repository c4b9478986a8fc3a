# SPDX-License-Identifier: Apache-2.0
"""Writes the history of one process, as `HistoryFile` does. `time.monotonic_ns` is the clock of `System.nanoTime`."""

import itertools
import threading
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from pathlib import Path

NEVER = -(1 << 63)


class History:
    """Each record is one unbuffered write, so a killed process loses none. Safe for any thread."""

    def __init__(self, file: Path) -> None:
        self.ids = itertools.count(1)
        self._out = file.open("wb", buffering=0)
        self._mutex = threading.Lock()
        self._open_since: dict[int, int] = {}
        self._newest_by_session: dict[int, int] = {}
        self._acknowledged = 0

    def write(self, nanos: int, number: int, kind: str, worker: str, session: int, *texts: str) -> None:
        line = "\t".join(map(str, (nanos, number, kind, worker, session, *texts))).replace("\n", "\\n")
        with self._mutex:
            self._out.write(f"{line}\n".encode())
            invoked = self._open_since.pop(number, NEVER)
            if kind == "INVOKE":
                self._open_since[number] = nanos
            elif kind == "OK":
                self._acknowledged += 1
                self._newest_by_session[session] = max(invoked, self._newest_by_session.get(session, NEVER))

    def status(self, sessions: Iterable[int]) -> str:
        with self._mutex:
            oldest = min(self._open_since.values(), default=time.monotonic_ns())
            newest = max(self._newest_by_session.values(), default=NEVER)
            all_served = min(self._newest_by_session.get(session, NEVER) for session in sessions)
            return f"status {self._acknowledged} {oldest} {newest} {all_served}"


@dataclass
class Recorder:
    """Writes the records of one worker."""

    history: History
    worker: str
    session: Callable[[], int]

    def write(
        self, kind: str, key: str, name: str, values: Iterable[int] = (), detail: str = "", number: int = 0, at: int = 0
    ) -> int:
        """Returns the number of the operation, which its completion must have."""
        number = number or next(self.history.ids)
        texts = key, name, ",".join(str(int(value)) for value in values), detail
        self.history.write(at or time.monotonic_ns(), number, kind, self.worker, self.session(), *texts)
        return number

    def error(self, name: str, detail: str) -> None:
        self.write("NOTE", "run/error", name, detail=detail)
