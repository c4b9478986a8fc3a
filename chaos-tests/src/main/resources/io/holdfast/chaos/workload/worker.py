# SPDX-License-Identifier: Apache-2.0
"""Runs a workload and records its calls, as `Worker` and `Recorded` do."""

import asyncio
import itertools
import queue
import random
import threading
import time
import traceback
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import holdfast
from holdfast import aio, errors

from history import Recorder

EPOCH_NANOS = 10_000_000_000
UNIQUE_PER_PROCESS = 100_000_000
KEPT_OBJECTS = 8
NOT_NOW = queue.Empty, queue.Full, errors.WouldWaitError
REFUSALS = (
    errors.ClusterUnavailableError,
    errors.LockLostError,
    errors.DeliveryLostError,
    errors.StaleTokenError,
    errors.BrokenBarrierError,
)


class CallFailedError(Exception):
    """Ends a step. The history has the cause."""


class Process:
    """State that the workers of a process share."""

    def __init__(self, prefix: str, number: int, think_millis: int) -> None:
        self.prefix = prefix
        self.unique = itertools.count(number * UNIQUE_PER_PROCESS + 1).__next__
        self.think_seconds = think_millis / 1000
        self.stopping = False
        self.resumed = threading.Event()
        self.resumed.set()


class Worker:
    """Thread that repeats steps. It runs the coroutines of `holdfast.aio` itself, so both clients share the steps."""

    def __init__(self, process: Process, client: Any, workload: str, recorder: Recorder, seed: str) -> None:
        self.process, self.client, self.workload, self.recorder = process, client, workload, recorder
        self.random = random.Random(seed)
        self.is_async = isinstance(client, aio.Client)
        self.grants = 0
        self.holds = False
        self._loop = asyncio.new_event_loop()
        self._interruptible: asyncio.Task[Any] | None = None
        self._objects: dict[str, Recorded] = {}
        self._epoch = self._previous_epoch = time.monotonic_ns() // EPOCH_NANOS

    def repeat(self, step: "Callable[[Worker], None]") -> None:
        while not self.process.stopping:
            try:
                step(self)
            except (CallFailedError, errors.SessionLostError, errors.ClusterUnavailableError):
                pass
            except Exception:
                self.recorder.error("step", traceback.format_exc())
            self.think()

    def think(self) -> None:
        time.sleep(self.random.uniform(0, self.process.think_seconds))

    def result(self, call: Any) -> Any:
        """Returns the result of an operation of either client."""
        return self._loop.run_until_complete(call) if asyncio.iscoroutine(call) else call

    def interruptibly(self, call: Any) -> Any:
        """Lets a fault cancel a coroutine. Python cannot interrupt the other threads of a process."""
        if not self.is_async:
            return call
        self._interruptible = self._loop.create_task(call)
        return self._loop.run_until_complete(self._interruptible)

    def interrupt(self) -> bool:
        task = self._interruptible
        if task is None or task.done():
            return False
        self._loop.call_soon_threadsafe(task.cancel)
        return True

    def open(self, name: str, factory: Callable[..., Any], *parameters: object, again: bool = False) -> "Recorded":
        """Returns the object with a name within this workload. It is opened once, unless `again` is set."""
        key = f"{self.workload}/{name}"
        if again or key not in self._objects:
            opened = Recorded(self, key, self.process.prefix + key).call(
                "open", lambda full: factory(full, *parameters)
            )
            self._objects[key] = Recorded(self, key, opened)
            if len(self._objects) > KEPT_OBJECTS:
                del self._objects[next(iter(self._objects))]
        return self._objects[key]

    def epoch(self) -> str:
        if (now := time.monotonic_ns() // EPOCH_NANOS) != self._epoch:
            self._previous_epoch, self._epoch = self._epoch, now
        return str(self._previous_epoch if self.one_in(4) else self._epoch)

    def one_in(self, times: int) -> bool:
        return self.random.randrange(times) == 0

    def timeout(self) -> float:
        return 0 if self.one_in(4) else self.random.uniform(0, 0.2)

    def timeout_or_none(self) -> float | None:
        return None if self.one_in(2) else self.timeout()

    def hold(self) -> None:
        """Keeps a grant for a moment, or until a fault has struck the process."""
        time.sleep(0.3 if self.one_in(30) else self.random.uniform(0, 0.005))
        self.grants += 1
        self.holds = True
        self.process.resumed.wait()
        self.holds = False


@dataclass
class Recorded:
    """Shared object whose calls go into the history."""

    worker: Worker
    key: str
    target: Any

    def attempt(self, name: str, call: Callable[[Any], Any], *arguments: int) -> Any:
        """Records a call that had no effect if its result is false."""
        return self.call(name, call, *arguments, needs_result=True)

    def call(self, name: str, call: Callable[[Any], Any], *arguments: int, needs_result: bool = False) -> Any:
        """Records a call. Returns None if it timed out or was cancelled, and raises CallFailedError for a failure."""
        recorder = self.worker.recorder
        number = recorder.write("INVOKE", self.key, name, arguments)
        try:
            result = self.worker.result(call(self.target))
            kind, detail = "FAIL" if needs_result and not result else "OK", ""
        except NOT_NOW:
            result, kind, detail = None, "FAIL", ""
        except asyncio.CancelledError:  # the client gives back a grant, but cannot undo a put
            result, kind, detail = None, "FAIL" if name == "acquire" else "INFO", "interrupted"
        except Exception as error:
            is_refused = isinstance(error, REFUSALS) or getattr(error, "bound", "") == "disk.low"
            # A condition reports the lost session as a lost lock, although the command may have been applied.
            is_open = name in ("wait", "signal") and isinstance(error.__cause__, errors.SessionLostError)
            recorder.write("FAIL" if is_refused and not is_open else "INFO", self.key, name, (), repr(error), number)
            if not is_refused and not isinstance(error, errors.SessionLostError):
                recorder.error(name, traceback.format_exc())
            raise CallFailedError from error
        recorder.write(kind, self.key, name, numbers(result) if kind == "OK" else (), detail, number)
        if detail:  # a cancelled task ends before its wait does; the answer to a later query follows that end
            self.call("settle", lambda it: it.inspect())
        return result

    def note(self, name: str, *values: int, at: int = 0) -> None:
        self.worker.recorder.write("NOTE", self.key, name, values, at=at)

    def confirm(self, is_held: Callable[[], bool]) -> None:
        """Records that the worker owns its last grant, if the client confirms it now."""
        before = time.monotonic_ns()  # the process may be paused after the confirmation
        if is_held():
            self.note("held", at=before)


def numbers(result: object) -> list[int]:
    """Returns the numbers that represent a result in the history."""
    match result:
        case int():
            return [result]
        case list():
            return result
        case holdfast.Hold():
            return [result.token, result.ticket]
        case holdfast.Leadership():
            return [result.token]
        case holdfast.Delivery():
            return [result.value]
    return []
