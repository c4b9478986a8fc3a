# SPDX-License-Identifier: Apache-2.0
"""Real nodes for tests. `python nodes.py COMMAND...` runs a command with three of them in HOLDFAST_ENDPOINTS."""

import contextlib
import itertools
import os
import select
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from holdfast._core import pb
from holdfast._core.settings import Settings
from holdfast._core.stream import Stream
from holdfast._core.wire import Route
from holdfast.managers import _node

ROOT = Path(__file__).resolve().parents[2]
COMMAND = os.environ.get("HOLDFAST_TEST_COMMAND", str(ROOT / "bin/holdfast"))
JAVA_OPTIONS = _node._java_options()  # most of the work of these nodes is their start

# The port of a stopped node seems to be free. So each worker of pytest-xdist has its own ports, below those that the
# system assigns.
_WORKER = int(os.environ.get("PYTEST_XDIST_WORKER", "gw0").removeprefix("gw"))
PORTS = itertools.cycle(range(30_000 + _WORKER, 32_768, int(os.environ.get("PYTEST_XDIST_WORKER_COUNT", "1"))))


def until(condition, seconds=120, pause=0.05):
    """Returns the first true result of the condition."""
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        assert time.monotonic() < deadline, f"the condition was false for {seconds} s"
        time.sleep(pause)
    return result


def admin(settings, method, request, answer):
    """Calls the service Admin at the first endpoint, or raises OSError."""
    with contextlib.closing(Stream(settings, Route(settings.endpoints[0]), f"Admin/{method}", answer)) as stream:
        stream.send(request.SerializeToString(), last=True)
        while not stream.failure:
            stream.flush()
            stream.register(poll := select.poll())
            if not poll.poll(30_000):
                raise TimeoutError(method)
            for message in stream.receive():
                return message
        raise ConnectionError(stream.failure)


def free_address():
    for port in itertools.islice(PORTS, 1_000):
        with contextlib.suppress(OSError), socket.create_server(("127.0.0.1", port)):
            return f"127.0.0.1:{port}"
    raise OSError("1,000 ports in a row are in use")


class Node:
    def __init__(self, cluster, name, address):
        self.cluster, self.name, self.address = cluster, name, address
        self.log = cluster.config.with_name(f"{name}.log")
        self.process = None

    def start(self):
        if self.process is None:
            with self.log.open("a") as log:
                self.process = subprocess.Popen(
                    [COMMAND, "node", "--config", self.cluster.config, "--node", self.name],
                    env={"HOLDFAST_JAVA_OPTS": JAVA_OPTIONS, "HOLDFAST_WARM_UP": "off", **os.environ},
                    stdout=log,
                    stderr=log,
                )

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def is_ready(self):
        status = self.status()
        return not status.not_ready and status.cluster_version == status.max_version

    def status(self):
        assert self.process.poll() is None, self.log.read_text()
        try:
            return admin(Settings.of(self.address, **self.cluster.login), "Status", pb.StatusRequest(), pb.NodeStatus)
        except OSError as error:
            return pb.NodeStatus(not_ready=str(error))


class Cluster:
    def __init__(self, folder, size):
        self.config = Path(folder, "holdfast.yaml")
        self.login = {}
        free = [free_address() for _ in range(3 * size)]
        self.nodes = [Node(self, f"n{number + 1}", free.pop()) for number in range(size)]
        self.endpoints = ",".join(node.address for node in self.nodes)
        lines = [
            f"  {node.name}: {{client: {node.address}, raft: {free.pop()}, http: {free.pop()}, data: {node.name}}}\n"
            for node in self.nodes
        ]
        self.config.write_text("cluster: test\nnodes:\n" + "".join(lines))

    def start(self):
        """Starts the nodes that do not run, and waits until all are ready at their latest cluster version."""
        for node in self.nodes:
            node.start()
        for node in self.nodes:
            until(node.is_ready, seconds=400, pause=0.5)
        return self

    def leader(self):
        return until(lambda: next((node for node in self.nodes if node.process and node.status().serving), None))

    def close(self):
        for node in self.nodes:
            node.kill()


def build():
    """Lets bin/holdfast build a changed checkout once, so that several nodes do not do that together."""
    if "HOLDFAST_TEST_COMMAND" not in os.environ:
        subprocess.run([COMMAND, "node", "--help"], stdout=subprocess.DEVNULL, check=True)


if __name__ == "__main__":
    build()
    with tempfile.TemporaryDirectory() as folder, contextlib.closing(Cluster(folder, 3)) as three:
        sys.exit(subprocess.call(sys.argv[1:], env={**os.environ, "HOLDFAST_ENDPOINTS": three.start().endpoints}))
