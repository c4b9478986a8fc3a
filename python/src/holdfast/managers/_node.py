# SPDX-License-Identifier: Apache-2.0
"""The private node of a program that has no cluster."""

from __future__ import annotations

import contextlib
import hashlib
import importlib.util
import os
import re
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
    import fcntl  # Windows lacks it

    with contextlib.suppress(FileNotFoundError, BlockingIOError), contextlib.ExitStack() as opened:
        file = opened.enter_context(open(Path(folder, "users"), "rb", buffering=0))
        fcntl.flock(file, fcntl.LOCK_SH | fcntl.LOCK_NB)
        opened.pop_all()
        return file
    return None


def settings(folder: str, options: dict[str, Any]) -> Settings:
    files = {"ca": f"{folder}/ca.pem", "cert": f"{folder}/own.pem", "key": f"{folder}/own.key"}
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


def _java_options() -> str:
    """Returns options that shorten the start. The classes come from the installation, so they need no verification."""
    given = " ".join(os.environ.get(name, "") for name in ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"))
    collector = "" if re.search(r"\+Use\w+GC", given) else " -XX:+UseSerialGC"  # the JVM refuses two
    compiler = "-XX:TieredStopAtLevel=1 -XX:Tier3InvocationThreshold=400 -XX:Tier0InvokeNotifyFreqLog=7"
    return compiler + " -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote" + collector


class PrivateNode:
    """One node in a temporary folder, which the managers of one process share. It runs until that one exits."""

    def __init__(self) -> None:
        if not importlib.util.find_spec("fcntl"):
            raise ClusterUnavailableError(
                "A private node does not run on Windows. Set HOLDFAST_ENDPOINTS to the addresses of a cluster."
            )
        command = shutil.which("holdfast")
        if not command:
            raise ClusterUnavailableError(
                "HOLDFAST_ENDPOINTS is not set, and the command 'holdfast' is not on the PATH. Set the variable to the "
                "addresses of a cluster, or install Java 25 or later and Holdfast, and add its folder bin to the PATH."
            )
        self.folder = tempfile.mkdtemp(prefix=_PREFIX)
        self._supervisor: subprocess.Popen[bytes] | None = None
        Path(self.folder, "users").touch()
        self._use = use(self.folder)
        self.stop = util.Finalize(None, self._stop, exitpriority=-30)  # after the managers and anchors
        try:
            self._start(command)
        except BaseException:
            self.stop()
            raise

    @classmethod
    def of_process(cls) -> PrivateNode:
        """Returns the node of this process, and starts one if none runs. Blocks until it serves."""
        with _starting:
            node = _nodes.get(os.getpid())
            if not (node and node._supervisor and node._supervisor.poll() is None):
                node = _nodes[os.getpid()] = cls()
            return node

    def _stop(self) -> None:
        if self._supervisor:
            self._supervisor.terminate()
            self._supervisor.wait()
        if self._use:
            self._use.close()
        shutil.rmtree(self.folder, ignore_errors=True)

    def _start(self, command: str) -> None:
        supervisor = [sys.executable, "-I", "-S", str(Path(__file__).with_name("_supervisor.py")), self.folder]
        with open(Path(self.folder, "node.log"), "a+", errors="replace") as log:
            self._supervisor = subprocess.Popen(
                [*supervisor, command, "dev", "--port=0", "--private", self.folder],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env={"HOLDFAST_JAVA_OPTS": _java_options(), **os.environ},
                start_new_session=True,  # the program may need its objects after Ctrl-C
            )
            deadline = time.monotonic() + START_SECONDS
            while not Path(self.folder, "endpoint").exists():
                if self._supervisor.poll() is not None or time.monotonic() > deadline:
                    log.seek(0)
                    raise ClusterUnavailableError(
                        "The private node did not start. It needs Holdfast 0.4 or later. Its log:\n"
                        f"{log.read()[-4000:]}"
                    )
                time.sleep(0.02)
