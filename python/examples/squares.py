# SPDX-License-Identifier: Apache-2.0
"""Adds squares with a queue and a lock, while processes are killed. It imports nothing of Holdfast.

python squares.py --kill holder --kill consumer                                 # never gets its result
python -m holdfast run --auto-release squares.py --kill holder --kill consumer  # prints the correct sum
"""

import argparse
import multiprocessing
import sys
import time
from multiprocessing.managers import Namespace
from queue import Queue
from threading import Event, Lock

JOBS = 40


def work(jobs: Queue[int], lock: Lock, result: Namespace, finished: Event) -> None:
    while True:
        number = jobs.get()
        with lock:
            result.total += number * number
            result.count += 1
            if result.count == JOBS:
                finished.set()


def victim(role: str, jobs: Queue[int], lock: Lock, ready: Event) -> None:
    if role == "holder":
        lock.acquire()
    ready.set()
    if role == "consumer":
        jobs.get()
    time.sleep(3600)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--kill", choices=["holder", "consumer"], action="append", default=[])
    parser.add_argument("--pause", action="store_true", help="wait halfway, so that you can kill the server")
    parser.add_argument("--timeout", type=float, default=30, help="seconds to wait for the result")
    options = parser.parse_args()
    with multiprocessing.Manager() as manager:
        server = next((f"process {child.pid}" for child in multiprocessing.active_children()), "the leader")
        jobs, lock, finished, result = manager.Queue(), manager.Lock(), manager.Event(), manager.Namespace()
        result.total = result.count = 0
        for role in options.kill:
            ready = manager.Event()
            process = multiprocessing.Process(target=victim, args=(role, jobs, lock, ready))
            process.start()
            ready.wait()
            time.sleep(1)  # lets the consumer reach its `get`
            process.kill()
            process.join()
        arguments = jobs, lock, result, finished
        workers = [multiprocessing.Process(target=work, args=arguments, daemon=True) for _ in range(2)]
        for worker in workers:
            worker.start()
        for number in range(1, JOBS + 1):
            jobs.put(number)
            if options.pause and number == JOBS // 2:
                input(f"Kill {server} and press Enter.\n")
        in_time = finished.wait(options.timeout)
        for worker in workers:
            worker.kill()
        print(f"{result.count} of {JOBS} jobs, sum {result.total}")
    sys.exit(not in_time)


if __name__ == "__main__":
    main()
