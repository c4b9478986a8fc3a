# SPDX-License-Identifier: Apache-2.0
import shutil

import pytest

from sandbox import Host


@pytest.fixture(scope="session")
def host(tmp_path_factory):
    host = Host(tmp_path_factory.mktemp("host"))
    yield host
    shutil.rmtree(host.image)
