# SPDX-License-Identifier: Apache-2.0
"""Values on their way to the cluster and back: nested proxies, descriptors and large values.

A large value is stored as an opaque value that refers to an anonymous list. That list has the pieces of the encoding,
and then the references within the value. So one command stores the whole value, and the cluster reclaims the pieces.
"""

from __future__ import annotations

import contextlib
import dataclasses
from collections.abc import Iterable, Sequence
from typing import Any, cast

from holdfast import _api
from holdfast._api import context
from holdfast._api.plans import Plan
from holdfast._codec import Codec, reference, references, tickets
from holdfast._core import pb
from holdfast.errors import ObjectDeletedError, TooLargeError
from holdfast.managers import _descriptors
from holdfast.managers._anchor import Anchor
from holdfast.managers._batches import in_batches
from holdfast.managers._proxy import OutdatedError, Proxy, proxy_of, referent_of, standard

MAX_VALUE_BYTES = 128 << 20
ATTACHMENT_BYTES = 60 << 10
PIECES = "python-pieces"
_PIECE_BYTES = 512 << 10
_REFERENCES = 2_000


class _Context(context.Context):
    def decode(self, value: pb.Value) -> Plan[Any]:
        yield from ()
        return self.codec.decode(value)

    def decode_all(self, values: Sequence[pb.Value]) -> Plan[list[Any]]:
        yield from ()
        return cast(Values, self.codec).decode_all(values)


class Values:
    """Takes the place of the codec in the client's operations. It may block, and passes encoded values through."""

    def __init__(self, anchor: Anchor) -> None:
        self.context = _Context(anchor.runner, cast(Codec, self), cast(Any, None))
        self._anchor = anchor
        self._proxies = 0  # changes with each reference, so that other values need no search for them
        self._for_one_read = Codec(
            pickles=True,
            faithful=True,
            prefers_pickles=anchor.place.prefers_pickles,
            to_reference=self._reference,
            from_reference=self._object,
        )
        self._codec = dataclasses.replace(self._for_one_read, to_reference=self._lasting_reference)
        self.decode_key = self._codec.decode_key

    def encode_key(self, item: object) -> pb.Value:
        return item if type(item) is pb.Value else self._for_one_read.encode_key(item)

    def serialize_key(self, item: object) -> bytes:
        """Returns the bytes of `encode_key`. Raises CPython's error if the item is not hashable."""
        if type(item) is int or (type(item) is str and item.isascii()):
            return self._codec.serialize(item)
        dict.fromkeys([item])
        return bytes(self.encode_key(item).SerializeToString())

    def encode_all(self, items: Iterable[object], values: Any) -> None:
        values.extend(map(self.encode, items))

    def encode(self, item: object, limit: int = MAX_VALUE_BYTES, read_once: bool = False) -> pb.Value:
        """Returns the value. Its pieces exist until the end of the proxy's call, unless that stores it."""
        if type(item) is pb.Value:
            return item
        before = self._proxies
        value = (self._for_one_read if read_once else self._codec).encode(item)
        return self._storable(value, limit, self._proxies != before)

    def serialize(self, item: object, read_once: bool = False) -> bytes:
        """Returns the bytes of `encode`. Most values need no message."""
        before = self._proxies
        data = (self._for_one_read if read_once else self._codec).serialize(item)
        if self._proxies == before and len(data) <= self._anchor.link.limits.max_value_bytes:
            return data
        value = pb.Value.FromString(data)
        del data  # up to 128 MiB
        return bytes(self._storable(value, MAX_VALUE_BYTES, self._proxies != before).SerializeToString())

    def _storable(self, value: pb.Value, limit: int, has_proxies: bool) -> pb.Value:
        nested = [each.object for each in references(value)] if has_proxies else ()
        size, allowed = value.ByteSize(), self._anchor.link.limits.max_value_bytes
        if size <= limit and size <= allowed and len(nested) <= _REFERENCES:
            return value
        if size > MAX_VALUE_BYTES:
            raise TooLargeError(f"The value has {size} bytes; a manager stores at most 128 MiB. Split it.")
        return self._in_pieces(value.SerializeToString(), min(_PIECE_BYTES, allowed // 2), nested)

    def _in_pieces(self, data: bytes, piece_bytes: int, nested: Iterable[int]) -> pb.Value:
        parameters = pb.Parameters(list=pb.ListParameters())
        pieces: _api.List = _api.List(self.context, self._anchor.create(parameters).object, None, parameters)
        starts = range(0, len(data), piece_bytes)
        for start in starts:
            pieces.append(pb.Value(binary=data[start : start + piece_bytes]))
        in_batches([pb.Value(reference={"object": each}) for each in set(nested)], pieces.extend)
        kept = [reference(pieces.id, pb.KIND_LIST)]
        return pb.Value(opaque=pb.Opaque(codec=PIECES, payload=b"%d" % len(starts), references=kept))

    def _reference(self, item: object) -> pb.Reference:
        if isinstance(item, Proxy):
            if item._referent.anchor.cluster == self._anchor.cluster:
                self._proxies += 1
                return reference(item._referent.id, item._referent.kind)
        elif isinstance(item, standard.BaseProxy):
            _keep(item)
        return None

    def _lasting_reference(self, item: object) -> pb.Reference:
        if type(item) not in _descriptors.TYPES:
            return self._reference(item)
        tickets.require_support()
        descriptors = self._anchor.descriptors()
        latch = self._anchor.create(descriptors.parameters).object
        descriptors.keep(latch, item)
        self._proxies += 1
        return reference(latch, _descriptors.KIND)

    def _object(self, found: pb.Reference) -> object:
        self._proxies += 1
        if found.kind == _descriptors.KIND:
            return _descriptors.fetch(self._anchor.inspect(found.object))
        return proxy_of(referent_of(self._anchor, found.object, found.kind))

    def decode(self, value: pb.Value) -> Any:
        return self.decode_all([value])[0]

    def decode_all(self, values: Iterable[pb.Value]) -> list[Any]:
        """Returns the objects, and pins their proxies. Raises OutdatedError."""
        items: list[Any] = []
        nested: list[int] = []
        try:
            for stored in values:
                before = self._proxies
                value = _joined(self._anchor, stored) if stored.opaque.codec == PIECES else stored
                items.append(self._codec.decode(value))
                if self._proxies != before:
                    nested += (each.object for each in references(value) if each.kind != _descriptors.KIND)
            if nested:
                self._anchor.pin(nested)
        except ObjectDeletedError as error:
            raise OutdatedError(str(error)) from error
        return items


def _joined(anchor: Anchor, value: pb.Value) -> pb.Value:
    pieces = value.opaque.references[0].object
    _, session = anchor.runner.send(pb.Command(retain={"object": pieces}))
    anchor.drop_later(session, pieces)
    queries = (pb.Query(list={"object": pieces, "get": {"index": at}}) for at in range(int(value.opaque.payload)))
    return pb.Value.FromString(b"".join(session.query(query).list.value.binary for query in queries))


def _keep(proxy: Any) -> None:
    """Keeps the object of a standard proxy until its server ends. The server does not count stored pickles."""
    if "_holdfast_kept" not in vars(proxy):
        with contextlib.suppress(OSError, EOFError):  # the server has ended
            with contextlib.closing(proxy._Client(proxy._token.address, authkey=proxy._authkey)) as server:
                standard.dispatch(server, None, "incref", (proxy._id,))
        vars(proxy)["_holdfast_kept"] = True
