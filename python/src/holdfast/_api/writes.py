# SPDX-License-Identifier: Apache-2.0
"""The commands of the most frequent writes without options, as bytes. Keys and values are serialized too.

Each equals the command of its operation. A plan and its messages would take much of the time of such a call.
"""

from holdfast._core import pb
from holdfast._core.fields import nest, varint

_DICT, _LIST, _QUEUE = (pb.Command.DESCRIPTOR.fields_by_name[kind].number for kind in ("dict", "list", "queue"))
_DICT_PUT, _DICT_UPDATE, _LIST_EXTEND, _QUEUE_PUT = (
    command.DESCRIPTOR.fields_by_name[verb].number
    for command, verb in (
        (pb.DictCommand, "put"),
        (pb.DictCommand, "update"),
        (pb.ListCommand, "extend"),
        (pb.QueueCommand, "put"),
    )
)
LARGE_VALUE_BYTES = 2 << 10
"""Size from which the client sends a put as an update. The nodes would store and return the unused previous value."""


def dict_put(object_id: int, key: bytes, value: bytes) -> bytes:
    entry = nest(1, key) + nest(2, value)
    write = nest(_DICT_PUT, entry) if len(value) < LARGE_VALUE_BYTES else nest(_DICT_UPDATE, nest(1, entry))
    return nest(_DICT, b"\x08" + varint(object_id) + write)


def list_append(object_id: int, value: bytes) -> bytes:
    return nest(_LIST, b"\x08" + varint(object_id) + nest(_LIST_EXTEND, nest(1, value)))


def queue_put(object_id: int, value: bytes, owner: int) -> bytes:
    return nest(_QUEUE, b"\x08" + varint(object_id) + nest(_QUEUE_PUT, nest(1, value) + b"\x18" + varint(owner)))
