# SPDX-License-Identifier: Apache-2.0
"""The private node of a program that has no cluster."""

from __future__ import annotations

import contextlib
import fcntl
import hashlib
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from multiprocessing import util
from pathlib import Path
from typing import Any, BinaryIO

from holdfast._core.settings import Settings
from holdfast.errors import ClusterUnavailableError

START_SECONDS = 120.0
_PREFIX = "holdfast-node-"
_nodes: dict[int, PrivateNode] = {}  # by process: a forked child cannot stop the node of its parent
_starting: Any = util.ForkAwareThreadLock()


def use(folder: str) -> BinaryIO | None:
    """Returns a file that keeps the node running while it is open, or None if the node has stopped."""
    with contextlib.suppress(FileNotFoundError, BlockingIOError), contextlib.ExitStack() as opened:
        file = opened.enter_context(open(Path(folder, "users"), "rb", buffering=0))
        fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        opened.pop_all()
        return file
    return None


def settings(folder: str, options: dict[str, Any]) -> Settings:
    tls = Path(folder, "tls")
    files = {"ca": f"{tls}/ca.pem", "cert": f"{tls}/client-root.pem", "key": f"{tls}/client-root.key"}
    return Settings((Path(folder, "endpoint").read_text(),), **{"connect_timeout": 60.0, **options, **files})


def marker(folder: str, name: str) -> Path:
    """Returns the file that exists while the node has the manager with that name."""
    return Path(folder, hashlib.sha256(name.encode()).hexdigest())


def find(name: str) -> str:
    """Returns the folder of this user's node that has the manager, or an empty string."""
    for folder in Path(tempfile.gettempdir()).glob(_PREFIX + "*"):
        with contextlib.suppress(OSError):
            if folder.lstat().st_uid == os.geteuid() and marker(str(folder), name).exists():
                if _listens(Path(folder, "endpoint").read_text()):
                    return str(folder)
    return ""


def _listens(endpoint: str) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", int(endpoint.rpartition(":")[2]))) == 0


class PrivateNode:
    """One node in a temporary folder, which the managers of one process share."""

    def __init__(self) -> None:
        command = shutil.which("holdfast")
        if not command:
            raise ClusterUnavailableError(
                "HOLDFAST_ENDPOINTS is not set, and the command 'holdfast' is not on the PATH. Set the variable to the "
                "addresses of a cluster, or install Java 17 or later and Holdfast, and add its folder bin to the PATH."
            )
        self.folder = tempfile.mkdtemp(prefix=_PREFIX)
        self._managers = 1
        self._supervisor: subprocess.Popen[bytes] | None = None
        Path(self.folder, "users").touch()
        self._use = use(self.folder)
        try:
            self._start(command)
        except BaseException:
            self.release()
            raise

    @classmethod
    def acquire(cls) -> PrivateNode:
        """Returns the node of this process. Blocks until it listens. Each call needs one `release`."""
        with _starting:
            if node := _nodes.get(os.getpid()):
                node._managers += 1
                if node._managers > 1:
                    return node
            node = _nodes[os.getpid()] = cls()
            return node

    def release(self) -> None:
        """Stops the node and deletes its data, if no other manager uses it. Takes no lock: finalizers call it."""
        self._managers -= 1
        if self._managers == 0:
            if _nodes.get(os.getpid()) is self:
                del _nodes[os.getpid()]
            if self._supervisor:
                self._supervisor.terminate()
                self._supervisor.wait()
            if self._use:
                self._use.close()
            shutil.rmtree(self.folder, ignore_errors=True)

    def _configure(self, command: str, config: Path) -> str:
        with contextlib.ExitStack() as reserved:
            ports = [reserved.enter_context(socket.create_server(("127.0.0.1", 0))) for _ in range(3)]
            client, raft, http = (f"127.0.0.1:{port.getsockname()[1]}" for port in ports)
            text = f"cluster: private\nnodes:\n  n1: {{client: {client}, raft: {raft}, http: {http}, data: data}}\n"
            config.write_text(text)
            # Proxies unpickle their values, so other users of the machine must not reach the node.
            tls = subprocess.run(
                [command, "tls", "init", "--config", config], stdin=subprocess.DEVNULL, capture_output=True, text=True
            )
        if tls.returncode or "client-certificates: optional" not in tls.stdout:
            raise ClusterUnavailableError(f"The private node did not start. {command} reports:\n{tls.stderr}")
        config.write_text(text + tls.stdout.replace("client-certificates: optional", "client-certificates: required"))
        Path(self.folder, "endpoint").write_text(client)
        return client

    def _start(self, command: str) -> None:
        config = Path(self.folder, "holdfast.yaml")
        endpoint = self._configure(command, config)
        supervisor = [sys.executable, "-I", "-S", str(Path(__file__).with_name("_supervisor.py")), self.folder]
        with open(Path(self.folder, "node.log"), "a+", errors="replace") as log:
            self._supervisor = subprocess.Popen(
                [*supervisor, command, "node", "--config", config, "--node", "n1", "--while-stdin-open"],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env={"HOLDFAST_JAVA_OPTS": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC", **os.environ},
                start_new_session=True,  # the program may need its objects after Ctrl-C
            )
            deadline = time.monotonic() + START_SECONDS
            while not _listens(endpoint):
                if self._supervisor.poll() is not None or time.monotonic() > deadline:
                    log.seek(0)
                    raise ClusterUnavailableError(f"The private node did not start. Its log:\n{log.read()[-4000:]}")
                time.sleep(0.05)
