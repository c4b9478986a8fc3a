# SPDX-License-Identifier: Apache-2.0
"""Runs the services of the compose file, and the commands that docs/operations/install.md has for them."""

import base64
import re
import signal
from contextlib import ExitStack

import pytest
import yaml

from control_plane import ROOT, fetch, wait_for
from sandbox import POM, Sandbox

COMPOSE = ROOT / "dist/share/compose"
ENTRY_POINT = [word.text for word in POM.find(".//{*}entrypoint")]


def container(host, name, service):
    mounts = []
    for source, target, *read_only in (volume.split(":") for volume in [*service["volumes"], f"{name}-tmp:/tmp"]):
        path = host.folder / source
        if source.startswith("."):
            path.write_text((COMPOSE / source).read_text())
        else:
            path.mkdir()
            path.chmod(0o777)
        mounts.append((path, target, read_only))
    user, group = POM.findtext(".//{*}container/{*}user").split(":")
    return Sandbox(host, name, user, [group], mounts, {"JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1"})


@pytest.mark.nightly
def test_console_serves_after_the_documented_commands(host):
    services = yaml.safe_load((COMPOSE / "compose.yaml").read_text())["services"]
    nodes = {name: container(host, name, service) for name, service in services.items()}
    host.publish(f"{node.address} {name}" for name, node in nodes.items())
    page = (ROOT / "docs/operations/install.md").read_text()
    published = re.search("<http://(127.0.0.1:[0-9]+)>", page)[1]
    port = dict(each.rsplit(":", 1) for each in services["n1"]["ports"])[published]
    urls = [f"http://{node.address}:{port}/" for node in nodes.values()]
    with ExitStack() as stack:
        for name, node in nodes.items():
            node.start(ENTRY_POINT + services[name]["command"])
            stack.callback(node.stop, signal.SIGKILL)
        wait_for("the nodes", lambda: all(fetch(url + "health/ready")[0] == 200 for url in urls))
        for command in re.findall("(?m)^docker compose run --rm n1 (.*)", page):
            nodes["n1"].execute(*ENTRY_POINT, *command.split(), stdin=b"open sesame")
        wait_for("the console", lambda: fetch(urls[0], {"Host": published})[0] == 200)
        login = "Basic " + base64.b64encode(b"root:open sesame").decode()
        status, text = fetch(urls[0] + "api/v1/cluster", {"Host": published, "Authorization": login})
        assert status == 200 and '"n3"' in text, text
