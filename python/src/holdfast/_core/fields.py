# SPDX-License-Identifier: Apache-2.0
"""The wire format of protobuf, for paths on which building a message costs too much."""

_LAST = [bytes([bits]) for bits in range(128)]
_MORE = [bytes([bits | 128]) for bits in range(128)]


def varint(number: int) -> bytes:
    """Encodes a number that is not negative."""
    if number < 128:
        return _LAST[number]
    if number < 1 << 14:
        return _MORE[number & 127] + _LAST[number >> 7]
    return _MORE[number & 127] + _MORE[number >> 7 & 127] + varint(number >> 14)


_TAGS = [varint(field << 3 | 2) for field in range(64)]


def nest(field: int, message: bytes) -> bytes:
    """Encodes a serialized message as a field below 64. This saves parsing each request again."""
    size = len(message)
    return _TAGS[field] + (_LAST[size] if size < 128 else varint(size)) + message
