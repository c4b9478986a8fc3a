# SPDX-License-Identifier: Apache-2.0
"""Each type of value, and each kind of object, passes from Java to Python and back."""

import math
import os
import random
import subprocess
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from pathlib import Path
from uuid import UUID

from nodes import JAVA_OPTIONS, until
from samples import EAST, described, random_scalar

from holdfast._core import pb

# In the order of JavaPeer.
VALUES = [
    *(None, True, -(2**63), 2**63, -(2**71), -0.0, math.nan, math.inf, "é😀\0", b"\0\xff", [1, []], {"b": {}, 2: None}),
    *(UUID(int=1), Decimal("1.10"), date(2026, 1, 2), time(3, 4), datetime(2026, 1, 2, 3, 4, 5, 6000)),
    *(datetime(1970, 1, 1, tzinfo=timezone.utc), datetime(2026, 1, 2, tzinfo=EAST), timedelta(seconds=-60.5), [1, 2]),
]
CONTENTS = [{"name": "a", "tries": 2}, "MONDAY", [1, 2], "x", "P1D", "urn:a"]
KINDS = {
    **dict.fromkeys("lock rlock locks read_write_lock semaphore election event value".split(), ()),
    **dict.fromkeys("dict sorted_dict set queue list namespace".split(), ()),
    **{"barrier": (2,), "latch": (2,), "rate_limiter": (2,), "array": ("q", 2)},
}


def test_java_and_python_read_each_others_data(client, endpoints, holdfast_command, name):
    rng = random.Random(1)
    scalars = [random_scalar(rng) for _ in range(500)]
    client.list(name + "/scalars").extend(scalars)
    client.list(name + "/collections").extend([(1, 2), {2, 1}, frozenset([1])])
    client.dict(name + "/keys").update({"text": 1, 2.0: 2, (1, "a"): 3})
    objects = [getattr(client, kind)(f"{name}/{kind}", *arguments) for kind, arguments in KINDS.items()]
    objects.append(client.condition(name + "/condition", objects[0]))
    assert len({each.inspect()["kind"] for each in objects}) == len(pb.Kind.keys()) - 1

    home = Path(holdfast_command).resolve().parents[1]
    java = Path(os.environ["JAVA_HOME"], "bin/java") if os.environ.get("JAVA_HOME") else "java"
    classes = f"{home}/lib/*:{home}/cli/target/lib/*"
    source = Path(__file__).with_name("JavaPeer.java")
    options = [*JAVA_OPTIONS.split(), "-Dlogback.configurationFile=io/holdfast/conf/logback-tool.xml"]
    with subprocess.Popen([java, *options, "-cp", classes, source, endpoints, name]) as peer:
        try:
            inbox = client.queue(name + "/to-python")
            until(lambda: inbox.qsize() or peer.poll() is not None)
            values, opaque, references, echo = inbox.get_nowait()
            assert described(values) == described(VALUES)
            assert [each.content() for each in opaque] == CONTENTS
            assert [(type(each), each) for each in references] == [(type(each), each) for each in objects]
            assert described(echo) == described(scalars)
            assert client.list(name + "/echo").index(scalars) == 0  # the cluster finds the same bytes
            assert client.dict(name + "/keys")[2, "b"] == 4
            client.queue(name + "/to-java").put([values, opaque, references])
            assert peer.wait() == 0
        finally:
            peer.kill()
