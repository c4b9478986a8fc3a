# SPDX-License-Identifier: Apache-2.0
"""The examples of docs/python.md run as one program."""

import os
import re
import subprocess
import sys

from nodes import ROOT


def test_the_examples_run(client, endpoints, name):
    blocks = re.findall(r"```python\n(.*?)```", (ROOT / "docs/python.md").read_text(), re.DOTALL)
    program = "".join(blocks).replace("example/", name + "/")
    subprocess.run([sys.executable, "-c", program], env={**os.environ, "HOLDFAST_ENDPOINTS": endpoints}, check=True)
    assert client.value(name + "/visits").get() == 1
