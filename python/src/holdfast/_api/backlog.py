# SPDX-License-Identifier: Apache-2.0
"""The changes that one listener of a cache has not received yet."""

from __future__ import annotations

from collections import deque
from typing import Any, NamedTuple

from holdfast._api.context import Context, checked
from holdfast._api.plans import Plan
from holdfast._codec.keys import identity
from holdfast._core import pb

MAX_BYTES = 4 << 20
ENTRY_BYTES = 256


class Edit(NamedTuple):
    """Change of one entry, serialized. An absent value is None."""

    key: bytes
    old: bytes | None
    new: bytes | None
    cause: str

    def size(self) -> int:
        return len(self.key) + len(self.old or b"") + len(self.new or b"") + ENTRY_BYTES

    def decoded(self, context: Context) -> Plan[EntryChange]:
        values = [pb.Value(null=0) if each is None else pb.Value.FromString(each) for each in (self.old, self.new)]
        return EntryChange(context, self, *(yield from context.decode_each(values)))


class EntryChange:
    """Change of one entry of a cache. `key`, `old_value` and `value` raise DecodingError.

    `type` is added, updated or removed. `cause` is initial, command, expiry, session, or reloaded for the net effect of
    any number of changes.
    """

    def __init__(self, context: Context, edit: Edit, old: Any, new: Any) -> None:
        self.type = "added" if edit.old is None else "removed" if edit.new is None else "updated"
        self.cause = edit.cause
        self._codec, self._key, self._old, self._new = context.codec, edit.key, old, new

    @property
    def key(self) -> Any:
        return self._codec.decode_key(pb.Value.FromString(self._key))

    @property
    def old_value(self) -> Any:
        """The value before the change; None if the entry was added."""
        return checked(self._old)

    @property
    def value(self) -> Any:
        """The value after the change; None if the entry was removed."""
        return checked(self._new)

    def __repr__(self) -> str:
        return f"<holdfast.EntryChange {self.type} cause={self.cause}>"


class Backlog:
    """Keeps the initial entries, MAX_BYTES of edits in order, and beyond that one edit for each key.

    So it never has more than MAX_BYTES and three states of the cache. The caller synchronizes it.
    """

    def __init__(self, initial: list[Edit]) -> None:
        self._edits = deque(initial)
        self._bytes = 0
        self._merged: dict[object, Edit] = {}

    def add(self, edit: Edit) -> None:
        if self._bytes < MAX_BYTES and not self._merged:
            self._edits.append(edit)
            self._bytes += edit.size()
            return
        first = self._merged.pop(key := identity(pb.Value.FromString(edit.key)), edit)
        if first.old != edit.new:
            self._merged[key] = Edit(edit.key, first.old, edit.new, "reloaded")

    def take(self) -> Edit | None:
        if not self._edits:
            self._edits, self._merged = deque(self._merged.values()), {}
            self._bytes = sum(edit.size() for edit in self._edits)
        if not self._edits:
            return None
        edit = self._edits.popleft()
        self._bytes -= 0 if edit.cause == "initial" else edit.size()
        return edit
