# SPDX-License-Identifier: Apache-2.0
"""Python process of a run, with the arguments, input and output of `WorkloadProgram`, except for the audit.

Without arguments, it prints the names of its workloads.
"""

import faulthandler
import logging
import os
import sys
import threading
import time
import traceback
from pathlib import Path
from typing import Any

import holdfast
from holdfast import aio

import containers
import synchronizers
from history import History, Recorder
from worker import Process, Worker

TTL_MILLIS, GRACE_MILLIS = 10_000, 2_000
STEPS = {step.__name__.strip("_").replace("_", "-"): step for step in containers.STEPS + synchronizers.STEPS}


def say(line: str) -> None:
    os.write(sys.stdout.fileno(), f"{line}\n".encode())  # one write, so that the lines of threads do not mix


class Program:
    """Has one blocking client and one for asyncio, each with one worker for each workload."""

    def __init__(self, arguments: list[str]) -> None:
        addresses, name, folder, prefix, number, seed, names, think_millis = arguments
        self.name = name
        self.history = History(Path(folder, f"{name}.tsv"))
        self.process = Process(prefix, int(number), int(think_millis))
        self.clients: list[Any] = []
        self.workers: list[Worker] = []
        for variable in ("CA", "CERT", "KEY", "TOKEN", "USER"):  # only the settings of the run count
            os.environ[f"HOLDFAST_{variable}"] = os.environ.get(f"HOLDFAST_CHAOS_{variable}", "")
        for index, kind in enumerate((holdfast.Client, aio.Client)):
            client = kind(addresses, name=f"{name}.{index}", ttl=TTL_MILLIS / 1000)
            self.add(client, f"{name}.{index}", sorted(STEPS.keys() & names.split(",")), seed)

    def add(self, client: Any, name: str, workloads: list[str], seed: str) -> None:
        session, before = 0, ""

        def recorder(worker: str) -> Recorder:
            return Recorder(self.history, worker, lambda: client.session_id)

        def changed(now: holdfast.SessionState) -> None:
            nonlocal session, before
            if now is holdfast.SessionState.LOST and session:
                recorder(name).write("NOTE", "run/session", "lost", (session, TTL_MILLIS, GRACE_MILLIS), before)
                say("lost")
            session, before = client.session_id, now.name

        client.add_listener(changed)
        self.clients.append(client)
        for each in workloads:
            self.workers.append(Worker(self.process, client, each, recorder(f"{name}.{each}"), seed + name + each))

    def run(self) -> None:
        failures = Recorder(self.history, self.name, lambda: 0)
        threading.excepthook = lambda _: failures.error("thread", traceback.format_exc())
        threading.Thread(target=self.work).start()
        threading.Thread(target=self.report).start()
        for line in sys.stdin:
            say(f"{line.strip()} {self.execute(line.strip())}")

    def work(self) -> None:
        threads = [threading.Thread(target=each.repeat, args=(STEPS[each.workload],)) for each in self.workers]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()
        say("stopped")

    def report(self) -> None:
        while True:
            say(self.history.status(client.session_id for client in self.clients))
            time.sleep(0.1)

    def execute(self, command: str) -> int:
        match command:
            case "hold":
                return self.hold()
            case "grants":
                return sum(worker.grants for worker in self.workers)
            case "interrupt":
                return sum(worker.interrupt() for worker in self.workers)
            case "dump":
                faulthandler.dump_traceback()
                return threading.active_count()
            case "take":
                self.begin_take()
            case "resume":
                self.process.resumed.set()
            case "stop":
                self.process.stopping = True
            case "close":
                for client in self.clients:
                    self.workers[0].result(client.close())
            case _:
                raise ValueError(f"no such command: {command}")
        return 0

    def hold(self) -> int:
        self.process.resumed.clear()
        for _ in range(4):
            time.sleep(1)
            if (holders := sum(worker.holds for worker in self.workers)) or not self.execute("grants"):
                break
        return holders

    def begin_take(self) -> None:
        abandoned = self.clients[0].queue(f"{self.process.prefix}queue/abandoned-by-{self.name}")
        threading.Thread(target=abandoned.get).start()
        while not abandoned.inspect()["queue"].get("getters", {}).get("total"):
            time.sleep(0.01)


def main() -> None:
    if len(sys.argv) == 1:
        say(" ".join(sorted(STEPS)))
        return
    logging.basicConfig(format="%(asctime)s %(levelname)s %(message)s")
    logging.getLogger("holdfast").setLevel(logging.DEBUG)
    try:
        Program(sys.argv[1:]).run()
    except Exception:
        traceback.print_exc()
    finally:
        os._exit(0)  # the input closes with the run, however that ends, and workers may still wait


if __name__ == "__main__":
    main()
