# SPDX-License-Identifier: Apache-2.0
"""Splits a bulk write into commands. Its parts are encoded values, or pairs of them."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from holdfast.errors import ResourceExhaustedError, TooLargeError

_BATCH_BYTES = 2 << 20
_BATCH_VALUES = 5_000


def size_of(part: Any) -> int:
    return int(part[0].ByteSize() + part[1].ByteSize() if type(part) is tuple else part.ByteSize())


def fits(messages: Sequence[Any]) -> bool:
    """Returns whether one command can carry these values or entries."""
    return len(messages) <= _BATCH_VALUES and sum(map(size_of, messages)) <= _BATCH_BYTES


def in_batches(messages: Sequence[Any], send: Callable[[Sequence[Any]], object]) -> None:
    """Sends values or entries in their order: in one command if possible, and in none if there are none."""
    if not messages:
        return
    if len(messages) == 1 or fits(messages):
        try:
            send(messages)
            return
        except (TooLargeError, ResourceExhaustedError) as error:
            # Only the cluster counts the parts and references of a command, and the weight of the replaced values.
            if len(messages) == 1 or not (isinstance(error, TooLargeError) or error.bound == "weight-per-command"):
                raise
    in_batches(messages[: len(messages) // 2], send)
    in_batches(messages[len(messages) // 2 :], send)
