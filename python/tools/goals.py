# SPDX-License-Identifier: Apache-2.0
"""Measures the costs of the drop-in that have a goal, each as a ratio within one run."""

from __future__ import annotations

import functools
import multiprocessing
import os
import subprocess
import sys
import time
from collections.abc import Callable
from multiprocessing.managers import SyncManager
from typing import Any
from unittest import mock

from tables import row, spread

import holdfast.managers
from holdfast._core.call import Call

RECORDS = [{"id": n, "name": f"user-{n}", "score": n / 4, "active": n % 2 == 0} for n in range(1_000)]
ITEMS = 100_000
_STARTS = """
import time
from holdfast.managers import Manager
for _ in range(2):
    start = time.monotonic()
    with Manager() as manager:
        print(time.monotonic() - start)
        manager.dict()["key"] = 1
"""


def compare(load: str, ours: list[float], base: list[float], goal: str, form: str = ",.0f") -> None:
    row(
        load,
        spread(ours, form),
        spread(base, form),
        spread([a / b for a, b in zip(ours, base, strict=True)], ".3g"),
        goal,
    )


def starts(rounds: int) -> None:
    env = {name: value for name, value in os.environ.items() if name != "HOLDFAST_ENDPOINTS"}
    times = []
    for _ in range(rounds):
        start = time.monotonic()
        with subprocess.Popen(
            ["holdfast", "dev", "--port", "0"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        ) as node:
            try:
                if not any(line.startswith(b"Clients:") for line in node.stdout or ()):
                    raise SystemExit("'holdfast dev --port 0' has failed. Run it to see its error.")
                ready = time.monotonic() - start
            finally:
                node.terminate()
        times.append([ready, *map(float, subprocess.check_output([sys.executable, "-c", _STARTS], env=env).split())])
    dev, first, later = ([1000 * each for each in column] for column in zip(*times, strict=True))
    compare("first `Manager()` against `holdfast dev`, ms", first, dev, "at most 1")
    compare("later `Manager()` against `holdfast dev`, ms", later, dev, "at most 0.05")


def processor_micros(call: Callable[[], object], seconds: float) -> float:
    """Returns the processor time of all threads of this process for one call."""
    for _ in range(3):
        call()
    count, end, start = 0, time.monotonic() + seconds, time.process_time()
    while not count or time.monotonic() < end:
        call()
        count += 1
    return 1e6 * (time.process_time() - start) / count


def processor_times(
    standard: Any, ours: Any, label: str, value: object, goals: dict[str, str], rounds: int, seconds: float
) -> None:
    dicts = ours.dict(key=value), standard.dict(key=value)
    for verb, goal in goals.items():
        calls = [
            functools.partial(each.__setitem__, "key", value)
            if verb == "put"
            else functools.partial(each.__getitem__, "key")
            for each in dicts
        ]
        times = [processor_micros(call, seconds) for _ in range(rounds) for call in calls]
        compare(f"{verb} of {label}, processor µs", times[::2], times[1::2], goal)
    if dicts[0]["key"] != value:
        raise AssertionError(f"The dict does not return {label}.")


def small_puts(standard: Any, ours: Any, label: str, rounds: int, seconds: float) -> None:
    processor_micros(functools.partial(ours.dict().__setitem__, "key", 0), 10 * seconds)  # warms the nodes up
    processor_times(standard, ours, label, bytes(100), {"put": "at most 5"}, rounds, seconds)


def requests(manager: Any, owner: Any, method: str) -> list[float]:
    """Counts the calls of a method that runs once for each request."""
    proxy = manager.list(range(200))
    with mock.patch.object(owner, method, autospec=True, side_effect=getattr(owner, method)) as counted:
        if list(proxy) != list(range(200)):
            raise AssertionError("The list has other items.")
    return [counted.call_count]


def put_rate(manager: Any) -> list[float]:
    queue, start = manager.Queue(), time.monotonic()
    for item in range(ITEMS):
        queue.put(item)
    if (size := queue.qsize()) != ITEMS:  # it also waits for the pipeline
        raise AssertionError(f"The queue has {size} items after {ITEMS} were put.")
    return [ITEMS / (time.monotonic() - start)]


def measure(endpoints: str, rounds: int, seconds: float) -> None:
    """Prints one table. Only one session is open at a time, because an idle one also takes processor time."""
    print("\n| load | Holdfast | standard manager | ratio | goal |\n|---|---|---|---|---|")
    drop_in = functools.partial(holdfast.managers.Manager, endpoints=endpoints)
    with SyncManager(ctx=multiprocessing.get_context("spawn")) as standard:
        with drop_in() as ours:
            processor_times(standard, ours, "1,000 records", RECORDS, {"put": "", "get": ""}, rounds, seconds)
            counts = (
                requests(ours, Call, "__init__"),
                requests(standard, multiprocessing.managers.BaseProxy, "_callmethod"),
            )
        with drop_in(pickle="always") as ours:
            goals = dict.fromkeys(("put", "get"), "at most 3")
            processor_times(standard, ours, '1,000 records, `pickle="always"`', RECORDS, goals, rounds, seconds)
        with drop_in() as ours:
            small_puts(standard, ours, "100 bytes", rounds, seconds)
        compare("`list(proxy)` of 200 items, requests", *counts, "at most 3 requests")
        with drop_in(pipeline=True) as ours:
            compare("100,000 queue puts, `pipeline=True`, per second", put_rate(ours), put_rate(standard), "at least 1")
        starts(min(rounds, 3))
        os.environ.pop("HOLDFAST_ENDPOINTS", None)
        with holdfast.managers.Manager() as ours:
            small_puts(standard, ours, "100 bytes on a private node", rounds, seconds)
        with holdfast.managers.Manager(pipeline=True) as ours:
            compare(
                "100,000 queue puts on a private node, per second", put_rate(ours), put_rate(standard), "at least 1"
            )
