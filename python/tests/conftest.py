# SPDX-License-Identifier: Apache-2.0
"""Fixtures. HOLDFAST_TEST_ENDPOINTS names a running node to use, and HOLDFAST_TEST_COMMAND another `holdfast`."""

import os
import uuid
from contextlib import closing
from pathlib import Path

import nodes
import pytest

import holdfast
from holdfast._core.link import Link
from holdfast._core.settings import Settings


def pytest_sessionstart():
    for name in ("ENDPOINTS", "CA", "CERT", "KEY", "TOKEN", "USER", "PASSWORD"):
        os.environ.pop(f"HOLDFAST_{name}", None)  # tests must not reach the developer's own cluster
    os.environ["PYTHONPATH"] = str(Path(holdfast.__path__[0]).parent)  # for child processes
    os.environ.setdefault("HOLDFAST_JAVA_OPTS", nodes.JAVA_OPTIONS)
    nodes.build()


def pytest_collection_modifyitems(items):
    items.sort(key=lambda item: "cluster" in item.fixturenames)  # three idle nodes would load all later tests


@pytest.fixture(scope="session")
def holdfast_command():
    return nodes.COMMAND


@pytest.fixture(scope="session")
def endpoints(tmp_path_factory):
    """The address of one node, which all tests share."""
    if running := os.environ.get("HOLDFAST_TEST_ENDPOINTS"):
        yield running
    else:
        with closing(nodes.Cluster(tmp_path_factory.mktemp("one"), 1)) as one:
            yield one.start().endpoints


@pytest.fixture(scope="session")
def three_nodes(tmp_path_factory):
    with closing(nodes.Cluster(tmp_path_factory.mktemp("three"), 3)) as three:
        yield three


@pytest.fixture
def cluster(three_nodes):
    """Three running nodes. A test may kill them."""
    return three_nodes.start()


@pytest.fixture
def connect():
    """Creates links, and closes them after the test."""
    links = []

    def create(endpoints, **fields):
        links.append(Link(Settings.of(endpoints, **{"connect_timeout": 60, **fields})))
        return links[-1]

    yield create
    for each in links:
        each.close()


@pytest.fixture
def link(connect, endpoints):
    return connect(endpoints)


@pytest.fixture
def name():
    return f"test/{uuid.uuid4()}"
