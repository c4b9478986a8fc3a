# SPDX-License-Identifier: Apache-2.0
"""The wire format of protobuf, for paths on which building a message costs too much."""


def nest(field: int, message: bytes) -> bytes:
    """Encodes a serialized message as a field below 16. This saves parsing each request again."""
    size = len(message)
    if size < 128:
        return b"%c%c%b" % (field << 3 | 2, size, message)
    if size < 1 << 14:
        return b"%c%c%c%b" % (field << 3 | 2, size & 127 | 128, size >> 7, message)
    return b"%c%b%b" % (field << 3 | 2, varint(size), message)


def varint(number: int) -> bytes:
    if number < 128:
        return b"%c" % number
    if number < 1 << 14:
        return b"%c%c" % (number & 127 | 128, number >> 7)
    return b"%c%c%b" % (number & 127 | 128, number >> 7 & 127 | 128, varint(number >> 14))
