# SPDX-License-Identifier: Apache-2.0
"""The state that all objects of one client share, and the decoding of references to them."""

from __future__ import annotations

import dataclasses
import weakref
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from holdfast._api.grants import Grants
from holdfast._api.plans import Plan, Runner
from holdfast._codec import Codec, Opaque, references
from holdfast._core import pb
from holdfast.errors import DecodingError, HoldfastError, NoSuchObjectError, ObjectDeletedError

if TYPE_CHECKING:
    from holdfast._api.lifecycle import Lifecycle
    from holdfast._api.registrations import Registrar


@dataclasses.dataclass
class Failure:
    """Takes the place of a result, so that the other results of its call stay readable."""

    error: Exception


def checked(result: Any) -> Any:
    """Returns a result, or raises it if it is a Failure."""
    if type(result) is Failure:
        raise result.error
    return result


class Context:
    """`resolve` returns the shared object with an id."""

    def __init__(self, runner: Runner, codec: Codec, resolve: Callable[[int], Plan[Any]]) -> None:
        self.runner, self.link, self.codec, self.resolve = runner, runner.link, codec, resolve
        self.grants = Grants()
        self.registrars: dict[object, Registrar] = {}  # by keeper: a forked child has its own
        self._lifecycles: set[weakref.ref[Lifecycle]] = set()  # unlike a WeakSet, it can be copied atomically

    def track(self, lifecycle: Lifecycle) -> None:
        self._lifecycles.add(weakref.ref(lifecycle, self._lifecycles.discard))

    def end_all(self, cause: Exception) -> None:
        """Ends the long-lived objects, including watches that nobody reads."""
        for reference in self._lifecycles.copy():
            if lifecycle := reference():
                lifecycle.end(cause)

    def decode(self, value: pb.Value) -> Plan[Any]:
        return (yield from self.decode_all([value]))[0]

    def decode_all(self, values: Sequence[pb.Value]) -> Plan[list[Any]]:
        results = yield from self.decode_each(values)
        for result in results:
            if type(result) is Failure and isinstance(result.error, DecodingError):
                pairs = zip(results, values, strict=True)
                result.error.values = tuple(
                    Opaque.of(value) if type(each) is Failure else each for each, value in pairs
                )
                raise result.error
        return results

    def decode_each(self, values: Sequence[pb.Value]) -> Plan[list[Any]]:
        """Returns an object or a Failure for each value."""
        results = []
        objects: dict[int, Any] = {}
        for value in values:
            try:
                results.append(self.codec.decode(value))
            except DecodingError as error:  # the codec refuses references, which few values have
                ids = [each.object for each in references(value)]
                results.append((yield from self._with_objects(value, ids, objects)) if ids else Failure(error))
        return results

    def _with_objects(self, value: pb.Value, ids: list[int], objects: dict[int, Any]) -> Plan[Any]:
        for each in ids:
            try:
                if each not in objects:
                    objects[each] = yield from self.resolve(each)
            except (ObjectDeletedError, NoSuchObjectError):
                objects[each] = None
            except HoldfastError as error:
                objects[each] = Failure(error)
        codec = dataclasses.replace(self.codec, from_reference=lambda reference: checked(objects[reference.object]))
        try:
            return codec.decode(value)
        except DecodingError as error:
            return Failure(error)
