# SPDX-License-Identifier: Apache-2.0
"""Values on their way to the cluster and back: nested proxies, large values, pages and batches.

A large value is stored as an opaque value that refers to an anonymous list. That list has the pieces of the encoding,
and then the references within the value. So one command stores the whole value, and the cluster reclaims the pieces.
"""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any

from holdfast._codec import Codec, reference, references
from holdfast._core import pb
from holdfast._core.session import Session
from holdfast.errors import ObjectDeletedError, ResourceExhaustedError, TooLargeError, TransactionConflictError
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Proxy, proxy_of, referent_of

MAX_VALUE_BYTES = 128 << 20
ATTACHMENT_BYTES = 60 << 10
PAGE_ROWS = 10_000
_PIECES = "python-pieces"
_PIECE_BYTES = 512 << 10
_BATCH_BYTES = 2 << 20
_BATCH_VALUES = 5_000
_REFERENCES = 2_000
_ATTEMPTS = 100


def attempts() -> Iterator[int]:
    """Bounds a loop that starts again after a concurrent change."""
    yield from range(_ATTEMPTS)
    raise TransactionConflictError(f"Others changed the object during each of {_ATTEMPTS} attempts. Use a lock.")


class Encoder(contextlib.AbstractContextManager["Encoder"]):
    """Encodes the values of one call. The pieces of large ones exist until the end of the block, unless stored."""

    def __init__(self, anchor: Anchor) -> None:
        self._anchor = anchor
        self._proxies = 0
        self._handles: list[tuple[Session, int]] = []

    def __exit__(self, *error: object) -> None:
        for session, pieces in self._handles:
            session.submit(pb.Command(drop={"object": pieces}))

    def _reference(self, item: object) -> pb.Reference:
        if isinstance(item, Proxy) and item._referent.anchor.cluster == self._anchor.cluster:
            self._proxies += 1
            return reference(item._referent.id, item._referent.kind)
        return None

    def key(self, item: object) -> pb.Value:
        return self._codec().encode_key(item)

    def _codec(self) -> Codec:
        return Codec(pickles=True, faithful=True, to_reference=self._reference)

    def __call__(self, item: object, limit: int = MAX_VALUE_BYTES) -> pb.Value:
        self._proxies = 0
        value = self._codec().encode(item)
        size, allowed = value.ByteSize(), self._anchor.link.limits.max_value_bytes
        if size <= min(limit, allowed) and self._proxies <= _REFERENCES:
            return value
        if size > MAX_VALUE_BYTES:
            raise TooLargeError(f"The value has {size} bytes; a manager stores at most 128 MiB. Split it.")
        return self._in_pieces(value, min(_PIECE_BYTES, allowed // 2))

    def _in_pieces(self, value: pb.Value, piece_bytes: int) -> pb.Value:
        reply, session = self._anchor.send(pb.Command(create={"parameters": {"list": pb.ListParameters()}}))
        pieces = reply.opened.object
        self._handles.append((session, pieces))

        def extend(values: Sequence[pb.Value]) -> None:
            session.call(pb.Command(list={"object": pieces, "extend": {"values": values}}), waits=True)

        data = value.SerializeToString()
        starts = range(0, len(data), piece_bytes)
        for start in starts:
            extend([pb.Value(binary=data[start : start + piece_bytes])])
        if self._proxies:
            in_batches([pb.Value(reference={"object": each}) for each in set(_references([value]))], extend)
        kept = [reference(pieces, pb.KIND_LIST)]
        return pb.Value(opaque=pb.Opaque(codec=_PIECES, payload=b"%d" % len(starts), references=kept))


def _references(values: Iterable[pb.Value]) -> Iterator[int]:
    return (each.object for value in values for each in references(value))


def decode(anchor: Anchor, values: Iterable[pb.Value]) -> list[Any]:
    """Returns the objects, and pins their proxies. Raises ObjectDeletedError if a reference is out of date."""
    nested: list[int] = []

    def proxy(found: pb.Reference) -> object:
        nested.append(found.object)
        return proxy_of(referent_of(anchor, found.object, found.kind))

    codec = Codec(pickles=True, faithful=True, from_reference=proxy)
    with contextlib.ExitStack() as handles:
        items = [codec.decode(_joined(anchor, v, handles) if v.opaque.codec == _PIECES else v) for v in values]
        if nested:
            anchor.pin(nested)
    return items


def _joined(anchor: Anchor, value: pb.Value, handles: contextlib.ExitStack[Any]) -> pb.Value:
    pieces = value.opaque.references[0].object
    _, session = anchor.send(pb.Command(retain={"object": pieces}))
    handles.callback(session.submit, pb.Command(drop={"object": pieces}))
    queries = (pb.Query(list={"object": pieces, "get": {"index": at}}) for at in range(int(value.opaque.payload)))
    return pb.Value.FromString(b"".join(session.query(query).list.value.binary for query in queries))


def decode_keys(values: Iterable[pb.Value]) -> list[Any]:
    return list(map(Codec(pickles=True, faithful=True).decode_key, values))


def release(session: Session, values: Iterable[pb.Value]) -> None:
    """Drops the handles that `retain_results` has added for these values."""
    for each in _references(values):
        session.submit(pb.Command(drop={"object": each}))


def take(
    anchor: Anchor, command: pb.Command, pick: Callable[[pb.Reply], Sequence[pb.Value]], **how: Any
) -> tuple[pb.Reply, list[Any]]:
    """Runs a command that may remove the last reference to the objects in its result, and decodes that result."""
    command.retain_results = True
    reply, session = anchor.send(command, **how)
    values = pick(reply)
    try:
        return reply, decode(anchor, values)
    finally:
        release(session, values)


def read(anchor: Anchor, query: pb.Query, pick: Callable[[pb.Answer], Sequence[pb.Value]]) -> list[Any]:
    """Decodes the answer to a query that can be a step of a transaction."""
    values = pick(anchor.query(query))
    with contextlib.suppress(ObjectDeletedError):
        return decode(anchor, values)
    # The value was replaced meanwhile. A transaction reads and retains at one instant.
    command = pb.Command(transaction={"then": [{"query": query}]})
    return take(anchor, command, lambda reply: pick(reply.transaction.results[0].answer))[1]


def optional(message: Any, field: str) -> list[pb.Value]:
    return [getattr(message, field)] if message.HasField(field) else []


Page = Callable[[Callable[[Any], Any], Any], tuple[Iterable[Any], Any]]
"""Gets a function that answers queries, and a position or None. Returns rows, and the next position if there is one."""


def pages(anchor: Anchor, page: Page) -> list[Any]:
    """Returns the rows of all pages at one instant. Opens a cursor only if there are several pages."""
    first, more = page(anchor.query, None)
    if not more:
        return list(first)

    def read_all(cursor: Any) -> list[Any]:
        rows: list[Any] = []
        position = None
        while True:
            found, position = page(cursor.query, position)
            rows += found
            if not position:
                return rows

    return anchor.link.read(read_all)


def decoded_pages(anchor: Anchor, page: Page, value_of: Callable[[Any], pb.Value]) -> tuple[list[Any], list[Any]]:
    """Returns the rows as `pages` does, and their decoded values."""
    for _ in attempts():
        rows = pages(anchor, page)
        with contextlib.suppress(ObjectDeletedError):
            items = decode(anchor, map(value_of, rows))
            break
    return rows, items


def fits(messages: Sequence[Any]) -> bool:
    """Returns whether one command can carry these values or entries."""
    return len(messages) <= _BATCH_VALUES and sum(each.ByteSize() for each in messages) <= _BATCH_BYTES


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
