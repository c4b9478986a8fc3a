# SPDX-License-Identifier: Apache-2.0
import http.client
import importlib.util
import os
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import pytest

APPLICATION = """
import os, time, holdfast
name, client = os.environ["NAME"], holdfast.Client(connect_timeout=60)
hold, mutex, count = client.lock(name).hold(), client.rlock(name + "/mutex"), client.value(name + "/count")
barrier = client.barrier(name + "/barrier", 4)

def app(environ, start_response):
    barrier.wait()  # one worker serves all requests at once
    with mutex:
        before = count.guarded_by(hold.guard).add(0)  # refused if the master has lost its lock
        time.sleep(0.02)
        count.set(before + 1)
    start_response("200 OK", [])
    return [b"%d" % before]
"""


def require(*modules):
    if not all(map(importlib.util.find_spec, modules)):
        pytest.skip(f"needs {modules}")


@pytest.mark.parametrize(
    ("environment", "moment"),
    [
        ("gevent", "before the import"),
        ("gevent", "after the import"),
        ("gevent", "in a session"),
        ("eventlet", "before the import"),
        ("eventlet", "in a session"),
        ("eventlet", "in the child"),
        ("windows", "before the import"),
    ],
)
def test_client_works_and_a_child_leaves_its_parents_lock_alone(endpoints, name, environment, moment):
    require(*{environment} - {"windows"})
    command = [sys.executable, Path(__file__).with_name("environments.py"), environment, moment, name]
    run = subprocess.run(command, env={**os.environ, "HOLDFAST_ENDPOINTS": endpoints}, capture_output=True, text=True)
    assert run.stdout == "done\n" and ("Traceback" not in run.stderr or moment == "in a session"), run.stderr


@pytest.mark.parametrize("patch", ["", "from gevent import monkey; monkey.patch_all()"], ids=["worker", "master"])
def test_gunicorn_with_preload_and_gevent(endpoints, name, tmp_path, patch):
    require("gevent", "gunicorn")
    (tmp_path / "application.py").write_text(patch + APPLICATION)

    def get(_):
        with closing(http.client.HTTPConnection(*server.getsockname(), timeout=120)) as connection:
            connection.request("GET", "/")
            return connection.getresponse().read()

    with socket.create_server(("127.0.0.1", 0)) as server, ThreadPoolExecutor(4) as pool:
        options = (
            f"-m gunicorn --preload -k gevent --no-control-socket -b fd://{server.fileno()} application:app".split()
        )
        env = {**os.environ, "HOLDFAST_ENDPOINTS": endpoints, "NAME": name}
        with subprocess.Popen([sys.executable, *options], cwd=tmp_path, env=env, pass_fds=[server.fileno()]) as master:
            try:
                assert sorted(pool.map(get, range(4))) == [b"0", b"1", b"2", b"3"]
            finally:
                master.terminate()
