# SPDX-License-Identifier: Apache-2.0
"""Messages for the tests of sessions."""

from holdfast._core import pb


def opened(link, name, **kind):
    return link.call(pb.Command(open={"name": name, "parameters": kind})).opened.object


def counter(link, name):
    return opened(link, name, value={"typecode": "q", "initial": {"integer": 0}})


def add(value):
    return pb.Command(value={"object": value, "add_and_get": {"delta": {"integer": 1}}})


def get(value):
    return pb.Query(value={"object": value, "get": {}})


def number(result):
    return result.value.value.integer


def acquire(lock, **fields):
    return pb.Command(lock={"object": lock, "acquire": fields})


def release(lock):
    return pb.Command(lock={"object": lock, "release": {}})


def try_acquire(link, lock):
    return not link.call(acquire(lock, timeout_nanos=0)).HasField("timed_out")


def put(queue, *items):
    return pb.Command(queue={"object": queue, "put": {"values": [{"binary": item} for item in items]}})


def take(queue):
    return pb.Command(queue={"object": queue, "get": {"max": 1}})


def item(reply):
    return reply.queue.items.items[0].value.binary
