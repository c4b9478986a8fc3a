# SPDX-License-Identifier: Apache-2.0
"""Makes the containers of a blocking client instances of the classes of `collections.abc`."""

from __future__ import annotations

import functools
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, ClassVar

from holdfast._api.plans import Bound, M


@functools.cache
def _registered(kind: Any) -> Any:
    attributes = {"__module__": kind.__module__, "__doc__": kind.__doc__}
    return kind._abc.register(type(kind.__name__, (kind,), attributes))


class Container(Bound[M]):
    """Base of the containers. They compare and hash by identity, unlike the mixins of `collections.abc`."""

    _abc: ClassVar[Any]

    if not TYPE_CHECKING:
        # `isinstance` also tests this attribute. The class itself is not registered, because it serves asyncio too,
        # where operators raise TypeError. For example, `logging` calls `len` on an argument that is a Mapping.
        @property
        def __class__(self):
            return _registered(type(self)) if self._context.runner.blocks else type(self)


class ReadSequence(Container[M]):
    """The methods of a Sequence, for a class with slices. Each reads one copy, and needs a blocking client."""

    _abc = Sequence

    def index(self: Any, value: Any, start: int = 0, stop: int | None = None) -> int:
        return int(self[:].index(value, start, len(self) if stop is None else stop))

    def count(self: Any, value: Any) -> int:
        return int(self[:].count(value))

    def __contains__(self: Any, value: Any) -> bool:
        return value in self[:]

    def __reversed__(self: Any) -> Any:
        return reversed(self[:])
