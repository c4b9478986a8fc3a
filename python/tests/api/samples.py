# SPDX-License-Identifier: Apache-2.0
"""Random values and keys. As a program, it prints a hash of the canonical forms of keys."""

import collections
import dataclasses
import enum
import hashlib
import ipaddress
import math
import struct
from datetime import date, datetime, time, timedelta, timezone
from decimal import Decimal
from fractions import Fraction
from pathlib import Path, PurePath
from uuid import UUID

from holdfast._codec import Codec

Point = collections.namedtuple("Point", "x y")
Color = enum.Enum("Color", "RED GREEN")
Level = enum.IntEnum("Level", "LOW HIGH")
Word = enum.Enum("Word", {"A": "a"}, type=str)
EAST = timezone(timedelta(hours=1))


@dataclasses.dataclass(frozen=True)
class Job:
    name: object
    note: object = dataclasses.field(default="", compare=False)


class Custom:
    def __init__(self, part):
        self.part = part

    def __eq__(self, other):
        return isinstance(other, Custom) and self.part == other.part

    def __hash__(self):
        return hash(self.part)


KEYS = [
    *(0, -0.0, False, 1, 1.0, True, Decimal("1.00"), 1 + 0j, Level.LOW, 1j, 0.5, Fraction(1, 2), Decimal("0.5")),
    *(0.1, Decimal("0.1"), Fraction(1, 10), 2**70, 2.0**70, 2**70 + 1, math.inf, Decimal("Inf"), -math.inf, 5e-324),
    *(None, "", "a", Word.A, b"a", "\udc80", "RED", Color.RED, Color.GREEN, Path("a"), PurePath("./a"), int, len),
    *(UUID(int=1), date(2020, 1, 1), datetime(2020, 1, 1), datetime(2020, 1, 1, fold=1), timedelta(1), time(1)),
    *(datetime(2020, 1, 1, tzinfo=timezone.utc), datetime(2020, 1, 1, 1, tzinfo=EAST), datetime(1, 1, 1, tzinfo=EAST)),
    *(time(1, tzinfo=timezone.utc), time(2, tzinfo=EAST), range(0), range(1, 1), ipaddress.ip_address("127.0.0.1")),
]


def random_key(rng, depth=2):
    if not depth or rng.random() < 0.5:
        return rng.choice(KEYS if rng.random() < depth / 2 else KEYS[:6])
    a, b = random_key(rng, depth - 1), random_key(rng, 0)
    return rng.choice([(a, b), Point(a, b), frozenset([a, b]), Job(a, b), Custom(a)])


def random_scalar(rng):
    span = timedelta(microseconds=rng.randrange(10**9) * rng.choice([0, 1, 1000, 10**6, 60 * 10**6]))
    moment = datetime.min + span
    real = struct.unpack("d", rng.randbytes(8))[0]
    return rng.choice(
        [
            *(None, True, False, -0.0, math.inf if math.isnan(real) else real, rng.randbytes(rng.randrange(4))),
            rng.choice([1, -1]) * 2 ** rng.choice([0, 31, 63, 64, 71, 200]) + rng.randrange(-1, 2),
            "".join(rng.choices("a\0é😀", k=rng.randrange(4))),
            *(UUID(int=rng.getrandbits(128)), Decimal(rng.randrange(-999, 999)).scaleb(rng.randrange(-12, 5))),
            *(span, -span, moment.date(), moment.time(), moment.replace(tzinfo=rng.choice([None, timezone.utc, EAST]))),
        ]
    )


def random_value(rng, depth=3):
    kind, size = rng.choice([list, tuple, dict, set, frozenset, None, None, None]), range(rng.randrange(4))
    if not depth or not kind:
        return random_scalar(rng)
    if kind is dict:
        return {rng.choice([key := random_scalar(rng), (key,)]): random_value(rng, depth - 1) for _ in size}
    return kind(random_value(rng, depth - 1 if kind in (list, tuple) else 0) for _ in size)


def described(value):
    """Returns a text that shows all types, and does not depend on the order of sets."""
    if isinstance(value, Job | Custom):
        return type(value).__name__ + described(vars(value))
    if not isinstance(value, list | tuple | dict | set | frozenset):
        return repr(value)
    parts = map(described, value.items() if isinstance(value, dict) else value)
    return f"{type(value).__name__}({', '.join(sorted(parts) if isinstance(value, set | frozenset) else parts)})"


def key_bytes(key):
    encoded = Codec(pickles=True).encode_key(key)
    encoded.ClearField("original")
    return encoded.SerializeToString()


if __name__ == "__main__":
    print(hashlib.sha256(key_bytes((*KEYS, frozenset(KEYS), Job("a"), Custom(frozenset("abc"))))).hexdigest()[:16])
