# SPDX-License-Identifier: Apache-2.0
"""Measures the Python client beside the Java client and the standard manager. `bench/run python` starts it.

All cases take turns in short windows against one cluster, so a change of the machine's speed affects them alike.
"""

from __future__ import annotations

import argparse
import contextlib
import functools
import multiprocessing
import os
import platform
import subprocess
import time
import uuid
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from multiprocessing.managers import SyncManager
from pathlib import Path
from typing import Any

import goals
import google.protobuf
from tables import row, spread

import holdfast
import holdfast.managers

VALUE = bytes(100)
PROCESSES = (1, 8)
CALLS = {"ADD": "add to a counter", "PUT": "dict put", "READ": "dict get", "LOCK": "lock and release"}
SHARED = {"PUT": "dict put", "LOCK": "lock and release", "ENQUEUE": "queue put"}
BATCHES = (100, 1000)
SYSTEMS = ("standard", "drop-in", "Client")
Case = tuple[str, str | int, int]
"""The system, the operation or the size of a batch, and the number of processes."""

_worker: dict[str, Any] = {}


def prepare(start: Any, endpoints: str) -> None:
    _worker.update(start=start, client=holdfast.Client(endpoints))


def call_of(operation: str | int, shared: Any) -> Callable[[], object]:
    if isinstance(operation, int):
        return functools.partial(shared.put_many, [VALUE] * operation)
    if operation == "READ":
        shared["key"] = VALUE
    return {
        "ADD": lambda: shared.add(1),
        "PUT": lambda: shared.__setitem__("key", VALUE),
        "READ": lambda: shared["key"],
        "LOCK": lambda: (shared.acquire(), shared.release()),
        "ENQUEUE": lambda: shared.put(VALUE),
    }[operation]


def work(operation: str | int, shared: Any, together: bool, seconds: float) -> tuple[int, float, float]:
    """Runs in a worker, with a name or a proxy. Returns the number of operations or items, the start and the end."""
    if isinstance(shared, str):
        shared = _worker["client"].open(shared)
    call, size = call_of(operation, shared), operation if isinstance(operation, int) else 1
    call()  # connects
    if together:
        _worker["start"].wait(60)
    count, start = 0, time.monotonic()
    while (now := time.monotonic()) < start + seconds:
        call()
        count += size
    if hasattr(shared, "qsize") and shared.qsize() != count + size:
        raise AssertionError(f"The queue has {shared.qsize()} items after {count + size} were put.")
    return count, start, now


class Bench:
    def __init__(self, stack: contextlib.ExitStack, endpoints: str) -> None:
        os.environ["HOLDFAST_ENDPOINTS"] = endpoints
        spawn, most = multiprocessing.get_context("spawn"), max(PROCESSES)
        self.client = stack.enter_context(holdfast.Client())
        self.managers: dict[str, Any] = {
            "standard": stack.enter_context(SyncManager(ctx=spawn)),
            "drop-in": stack.enter_context(holdfast.managers.Manager()),
        }
        self.workers = stack.enter_context(ProcessPoolExecutor(most, spawn, prepare, (spawn.Barrier(most), endpoints)))
        java = str(Path(os.environ["JAVA_HOME"], "bin/java")) if os.environ.get("JAVA_HOME") else "java"
        options = os.environ.get("BENCH_JAVA_OPTS", "").split()
        command = [java, "-Xmx1g", *options, "io.holdfast.bench.compare.HoldfastDriver", endpoints]
        self.driver: Any = stack.enter_context(
            subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        )

    def java(self, operation: str | int, callers: int, seconds: float) -> float:
        """Returns the calls per second of the slowest caller. DriverMain describes the request and the reply."""
        print("run", operation, callers, round(seconds * 1000), 0, file=self.driver.stdin, flush=True)
        for line in self.driver.stdout:
            if line.startswith("= "):
                nanos, calls = line.split()[1:3]
                return int(calls) * 1e9 / int(nanos)
        raise SystemExit("The Java driver has failed. Its error is above.")

    def rate(self, case: Case, seconds: float) -> float:
        """Returns operations or items per second. Each process has a new object of its own."""
        system, operation, processes = case
        if system == "Java":
            return self.java(operation, processes, seconds)
        kind = {"ADD": "Value", "PUT": "dict", "READ": "dict", "LOCK": "Lock"}.get(str(operation), "Queue")
        if system == "Client":
            objects = [getattr(self.client, kind.lower())(f"bench/{uuid.uuid4()}").name for _ in range(processes)]
        else:
            objects = [getattr(self.managers[system], kind)() for _ in range(processes)]
        running = [self.workers.submit(work, operation, each, processes > 1, seconds) for each in objects]
        counts, starts, ends = zip(*(each.result() for each in running), strict=True)
        if system == "Client":
            for name in objects:
                self.client.delete(name)
        if isinstance(operation, int):
            time.sleep(seconds)  # the cluster removes the items in the background
        return float(sum(counts) / (max(ends) - min(starts)))

    def measure(self, cases: list[Case], rounds: int, seconds: float) -> dict[Case, list[float]]:
        rates: dict[Case, list[float]] = {case: [] for case in cases}
        for number in range(rounds):
            for case in cases[:: -1 if number % 2 else 1]:
                rates[case].append(self.rate(case, seconds))
        return rates


def beside_java(bench: Bench, rounds: int, seconds: float) -> None:
    rates = bench.measure([(system, call, 1) for call in CALLS for system in ("Java", "Client")], rounds, seconds)
    print("\n| mean time, one caller | Java, ms | Python, ms | Python / Java |\n|---|---|---|---|")
    for call, label in CALLS.items():
        java, python = ([1000 / rate for rate in rates[system, call, 1]] for system in ("Java", "Client"))
        ratios = [slow / fast for slow, fast in zip(python, java, strict=True)]
        row(label, spread(java, ".2f"), spread(python, ".2f"), spread(ratios, ".2f"))


def beside_standard(bench: Bench, rounds: int, seconds: float) -> None:
    cases: list[Case] = [(system, call, n) for call in SHARED for n in PROCESSES for system in SYSTEMS]
    cases += [("Client", size, n) for size in BATCHES for n in PROCESSES]
    rates = bench.measure(cases, rounds, seconds)
    print("\n| per second | processes | standard manager | drop-in | Client |\n|---|---|---|---|---|")
    for call, n in dict.fromkeys(case[1:] for case in cases):
        cells = [spread(rates[system, call, n], ",.0f") if (system, call, n) in rates else "" for system in SYSTEMS]
        row(SHARED.get(str(call), f"queue items in batches of {call}"), n, *cells)


def positive(text: str) -> float:
    if not 0.01 <= float(text) <= 3600:
        raise argparse.ArgumentTypeError(f"{text} is not between 0.01 and 3600")
    return float(text)


def main() -> None:
    parser = argparse.ArgumentParser("bench/run python", description=__doc__)
    parser.add_argument("--connect", required=True, help="addresses of a cluster; otherwise bench/run starts one")
    parser.add_argument("--warmup", type=positive, default=40, help="seconds of warm-up for the JVMs (default: 40)")
    parser.add_argument("--window", type=positive, default=0.4, help="seconds of each measurement (default: 0.4)")
    parser.add_argument("--rounds", type=int, default=5, help="windows for each case (default: 5)")
    parser.add_argument("--goals", action="store_true", help="measures only the costs with a goal, without a warm-up")
    options = parser.parse_args()
    if options.rounds < 1:
        parser.error("--rounds must be at least 1")
    print(f"Python {platform.python_version()}, protobuf {google.protobuf.__version__}, {os.cpu_count()} processors.")
    print(f"Values of {len(VALUE)} bytes. Median and range of {options.rounds} windows of {options.window} s.")
    if not options.goals:
        compare_rates(options)
    goals.measure(options.connect, options.rounds, options.window)


def compare_rates(options: argparse.Namespace) -> None:
    with contextlib.ExitStack() as stack:
        bench = Bench(stack, options.connect)
        warmups = [(call, callers) for callers in (16, 1) for call in ("BULK", *CALLS)]
        bench.rate(("Client", "ADD", max(PROCESSES)), options.window)  # starts the workers
        for call, callers in warmups:
            bench.java(call, callers, options.warmup / len(warmups))
        beside_java(bench, options.rounds, options.window)
        beside_standard(bench, options.rounds, options.window)


if __name__ == "__main__":
    main()
