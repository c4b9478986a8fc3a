# SPDX-License-Identifier: Apache-2.0
"""Whole programs: the examples, `python -m holdfast run`, and the private node."""

import dataclasses
import os
import re
import signal
import subprocess
import sys
import tempfile
from contextlib import closing
from pathlib import Path

import pytest
from nodes import ROOT, until

from holdfast._core.link import Link
from holdfast.errors import ClusterUnavailableError, HoldfastError
from holdfast.managers import Manager, SyncManager, _node

SQUARES = ROOT / "python/examples/squares.py"
CORRECT = f"40 of 40 jobs, sum {sum(n * n for n in range(41))}\n"
RUN = ("-m", "holdfast", "run")


def python(*arguments, **environment):
    pipes = dict.fromkeys(["stdin", "stdout", "stderr"], subprocess.PIPE)
    return subprocess.Popen([sys.executable, *arguments], env={**os.environ, **environment}, text=True, **pipes)


def test_example_survives_three_kills_on_holdfast(cluster):
    faults = "--kill=holder", "--kill=consumer", "--pause", "--timeout=120"
    program = python(*RUN, "--auto-release", SQUARES, *faults, HOLDFAST_ENDPOINTS=cluster.endpoints)
    assert "Kill the leader" in program.stdout.readline()
    cluster.leader().kill()
    assert program.communicate("\n") == (CORRECT, "")
    assert program.returncode == 0


def test_example_survives_no_kill_on_the_standard_manager():
    holder, consumer = (python(SQUARES, "--kill", role, "--timeout=3") for role in ("holder", "consumer"))
    assert python(SQUARES).communicate()[0] == CORRECT
    server = python(SQUARES, "--pause")
    os.kill(int(re.search(r"process (\d+)", server.stdout.readline())[1]), signal.SIGKILL)
    assert re.search("BrokenPipeError|ConnectionResetError|EOFError", server.communicate("\n")[1])
    assert holder.communicate()[0].startswith("0 of 40")
    assert int(consumer.communicate()[0].split()[0]) < 40


def test_example_of_the_readme(endpoints, tmp_path):
    program = tmp_path / "readme.py"
    program.write_text(re.search("```python\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)[1])
    assert python(program, HOLDFAST_ENDPOINTS=endpoints).communicate() == ("{'runs': 4}\n", "")


def test_run_reaches_children_and_passes_arguments_and_status(endpoints, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)  # older fork servers find modules only there
    (tmp_path / "neighbour.py").write_text("from multiprocessing.managers import SyncManager")
    (tmp_path / "program.py").write_text("""
import multiprocessing, sys, neighbour
def report():
    print(neighbour.SyncManager.__module__.split(".")[0], *sys.argv[1:])
if __name__ == "__main__":
    multiprocessing.set_forkserver_preload(["__main__", "neighbour"])
    for method in "spawn", "forkserver":
        child = multiprocessing.get_context(method).Process(target=report)
        child.start()
        child.join()
    with multiprocessing.managers.SharedMemoryManager(), multiprocessing.Manager().Pool(1) as pool:
        sys.exit(pool.apply(abs, [-7]))
""")
    program = python(*RUN, tmp_path / "program.py", "--help", HOLDFAST_ENDPOINTS=endpoints)
    assert program.communicate() == ("holdfast --help\n" * 2, "")
    assert program.returncode == 7
    assert "cannot be read" in python(*RUN, tmp_path / "missing.py").communicate()[1]


def test_run_takes_a_module(endpoints, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "package").mkdir()
    (tmp_path / "package/program.py").write_text("""
import multiprocessing, sys
def add(items):
    items.append(__package__)
if __name__ == "__main__":
    items = multiprocessing.Manager().list(sys.argv[1:])
    child = multiprocessing.get_context("spawn").Process(target=add, args=[items])
    child.start()
    child.join()
    print(*items, sys.argv[0] == __file__, items._referent.anchor.place.pipeline)
""")
    program = python(*RUN, "--pipeline", "-m", "package.program", "-m", HOLDFAST_ENDPOINTS=endpoints)
    assert program.communicate() == ("-m package True True\n", "")
    assert "No module named missing" in python(*RUN, "-m", "missing").communicate()[1]


@pytest.fixture
def temporary(tmp_path, monkeypatch, holdfast_command):
    """The folder for private nodes, with `holdfast` on the PATH."""
    monkeypatch.setenv("PATH", str(Path(holdfast_command).parent), prepend=os.pathsep)
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    return tmp_path


def test_private_node_needs_its_certificate_and_serves_later_managers(temporary):
    with Manager() as first:
        with Manager() as second:
            shared = first.list([second.list([1])])
        assert shared[0][:] == [1]
        settings = dataclasses.replace(first._anchor.settings, cert=None, key=None, connect_timeout=1)
        with closing(Link(settings)) as link:
            pytest.raises(HoldfastError, link.connect)
    with Manager() as later:
        assert later._anchor.cluster == first._anchor.cluster
    _node.PrivateNode.of_process().stop()  # as at exit
    assert not _node._listens(settings.endpoints[0])
    assert not list(temporary.iterdir())


def test_private_node_of_a_killed_program_stops_with_its_last_user(temporary):
    server = python("-c", "from holdfast.managers import *; m = Manager(address='a', authkey=b''); input('started\\n')")
    assert server.stdout.readline() == "started\n"
    client = SyncManager("a", b"")
    client.connect()
    server.kill()
    server.communicate()
    assert client.list([1])[:] == [1]
    client._anchor.end()
    until(lambda: not list(temporary.iterdir()))
    assert not _node._listens(client._anchor.settings.endpoints[0])


def test_failed_start_names_the_cause(temporary, monkeypatch):
    monkeypatch.setenv("JAVA_HOME", str(temporary))
    with pytest.raises(ClusterUnavailableError, match="no bin/java"):
        Manager()
    assert not list(temporary.iterdir())
    monkeypatch.setenv("PATH", str(temporary))
    with pytest.raises(ClusterUnavailableError, match="install Java 25"):
        Manager()
