# SPDX-License-Identifier: Apache-2.0
"""Properties of the codec, with seeded random objects. These tests need no node."""

import itertools
import math
import multiprocessing
import os
import pickle
import random
import socket
import subprocess
import sys
from datetime import datetime, time, timedelta, timezone
from decimal import Decimal
from multiprocessing import resource_sharer
from pathlib import Path

import pytest
from samples import Color, Job, Point, described, key_bytes, random_key, random_value

from holdfast._codec import Codec, Opaque, reference, references
from holdfast._core import pb
from holdfast.errors import DecodingError

PLAIN, PICKLING, FAITHFUL = Codec(), Codec(pickles=True), Codec(pickles=True, faithful=True)


def sent(value):
    return pb.Value.FromString(value.SerializeToString())


@pytest.mark.parametrize("seed", range(4))
def test_plain_values_return_with_their_types(seed):
    rng = random.Random(seed)
    for _ in range(300):
        value = random_value(rng)
        assert described(PLAIN.decode(sent(PLAIN.encode(value)))) == described(value)
        PLAIN.encode_all([value], (batch := pb.ListValue()).elements)
        assert list(batch.elements) == [PLAIN.encode(value)]
        assert PLAIN.serialize(value) == PLAIN.encode(value).SerializeToString()


def test_sizes_and_numbers_at_the_steps_of_their_encoding():
    numbers = [sign * (1 << bits) + step for bits in range(70) for sign in (1, -1) for step in (-1, 0)]
    for each in [*numbers, *("x" * size for size in [*range(140), *range(16_370, 16_390)])]:
        value = [each, {"k": each}, {"k": each, each: 0}]
        assert PLAIN.decode(sent(PLAIN.encode(value))) == value
        assert PLAIN.serialize(value) == PLAIN.encode(value).SerializeToString()


def test_preferred_pickles_leave_keys_and_scalars_plain():
    codec, records = Codec(pickles=True, prefers_pickles=True), [{"id": 1}]
    assert codec.encode(records).HasField("opaque") and PICKLING.decode(codec.encode(records)) == records
    assert codec.serialize(records) == codec.encode(records).SerializeToString()
    assert (codec.encode(7), codec.encode_key((1, "a"))) == (PLAIN.encode(7), PLAIN.encode_key((1, "a")))


@pytest.mark.parametrize("seed", range(4))
def test_keys_are_equal_exactly_if_they_are_in_python(seed):
    rng = random.Random(seed)
    keys = [(key, key_bytes(key)) for key in (random_key(rng) for _ in range(400))]
    for (a, a_bytes), (b, b_bytes) in itertools.combinations(keys, 2):
        assert (a_bytes == b_bytes) == (a == b), (a, b)
    for key, _ in keys:
        assert described(PICKLING.decode_key(sent(PICKLING.encode_key(key)))) == described(key)


@pytest.mark.parametrize("hash_seed", ["1", "2"])
def test_keys_have_the_recorded_bytes_in_every_process(hash_seed):
    program = [sys.executable, str(Path(__file__).with_name("samples.py"))]
    digest = subprocess.check_output(program, env={**os.environ, "PYTHONHASHSEED": hash_seed}, text=True)
    assert digest.strip() == "374aee80b4714980"


@pytest.mark.filterwarnings("ignore:Unexpected end-group tag")
def test_damaged_values_decode_or_raise_decoding_error():
    rng, refused = random.Random(1), 0
    for _ in range(1500):
        data = bytearray(PLAIN.encode(random_value(rng)).SerializeToString())
        data[rng.randrange(len(data))] = rng.randrange(128)
        try:
            value = pb.Value.FromString(bytes(data))
        except Exception:
            continue
        try:
            PLAIN.decode(value)
        except DecodingError:
            refused += 1
    assert refused > 20


def nested(levels):
    return [nested(levels - 1)] if levels > 1 else 0


@pytest.mark.parametrize(
    "value",
    [
        Job("a"),
        [Point(1, 2)],
        Color.RED,
        "\udc80",
        1j,
        bytearray(b"a"),
        nested(31),
        [0] * 131_073,
        {math.nan: 1},
        Decimal("Inf"),
        time(1, fold=1),
        datetime(2020, 1, 1, tzinfo=timezone(timedelta(hours=1), "CET")),
    ],
    ids=lambda value: type(value).__name__,
)
def test_other_objects_need_pickles_on_both_sides(value):
    with pytest.raises(TypeError, match="pickle=True"):
        PLAIN.encode(value)
    encoded = PICKLING.encode(value)
    assert repr(PICKLING.decode(encoded)) == repr(value)
    with pytest.raises(DecodingError, match="pickle=True") as refused:
        PLAIN.decode(encoded)
    assert PLAIN.encode(pickle.loads(pickle.dumps(refused.value)).raw) == encoded


@pytest.mark.parametrize("pair", [socket.socketpair, multiprocessing.Pipe])
def test_descriptor_is_readable_once_and_while_its_writer_has_it_open(pair):
    near, far = pair()
    with near, far:
        often, once = PICKLING.encode(far), PICKLING.encode(far)
        for value in often, often, often, once:
            if value is once:
                far.close()
            with PICKLING.decode(value) as copy:
                os.write(copy.fileno(), b"x")
            assert os.read(near.fileno(), 1) == b"x"
        assert os.read(near.fileno(), 1) == b""
        pytest.raises(DecodingError, PICKLING.decode, often).match("has closed it")
    resource_sharer.stop()


def test_a_pickle_in_a_key_also_needs_the_opt_in():
    with pytest.raises(DecodingError, match="pickle=True"):
        PLAIN.decode_key(PICKLING.encode_key(Point(1, 2)))


def test_faithful_codec_keeps_cycles_and_shared_parts():
    cycle, part = [], [1]
    cycle.append(cycle)
    copy = FAITHFUL.decode(FAITHFUL.encode(cycle))
    assert copy[0] is copy
    first, second = FAITHFUL.decode(FAITHFUL.encode((part, part)))
    assert first is second
    assert FAITHFUL.encode(["x" * 100_000] * 1000).ByteSize() < 200_000


@pytest.mark.parametrize("key", [math.nan, (1, math.nan), object()])
def test_a_key_that_differs_from_its_copy_is_refused_or_unique(key):
    with pytest.raises(TypeError, match="copy of itself"):
        PICKLING.encode_key(key)
    assert FAITHFUL.encode_key(key).opaque != FAITHFUL.encode_key(key).opaque


def test_unusable_keys_are_refused():
    with pytest.raises(TypeError, match="unhashable"):
        PLAIN.encode_key((1, []))
    with pytest.raises(ValueError, match="exponent"):
        PLAIN.encode_key(Decimal("1e999999"))


@pytest.mark.parametrize("wrap", [lambda x: (1, x), lambda x: Point(1, x)])
def test_references_are_visible_to_the_cluster(wrap):
    shared = object()
    codec = Codec(True, True, lambda x: reference(7, pb.KIND_LIST) if x is shared else None, lambda found: found.object)
    value = sent(codec.encode(wrap(shared)))
    assert [(each.object, each.kind) for each in references(value)] == [(7, pb.KIND_LIST)]
    assert codec.decode(value) == (1, 7)
    with pytest.raises(TypeError, match="shared object"):
        codec.encode_key(wrap(shared))


def test_keys_of_java_that_python_would_merge_are_reported():
    entries = [{"key": key, "value": {"text": ""}} for key in ({"integer": 1}, {"real": 1.0})]
    with pytest.raises(DecodingError, match="1 and 1.0"):
        PLAIN.decode(pb.Value(map={"entries": entries}))


def test_times_of_java_beyond_those_of_python():
    def instant(text):
        return PLAIN.decode(PLAIN.encode(Opaque("instant", pb.Value(text=text).SerializeToString())))

    assert instant("2020-01-01T00:00:00.123456789Z") == datetime(2020, 1, 1, 0, 0, 0, 123456, timezone.utc)
    assert instant("+10000-01-01T00:00:00Z").content() == "+10000-01-01T00:00:00Z"
