# SPDX-License-Identifier: Apache-2.0
"""Canonical keys: objects that are equal in Python get the same bytes, in every process and version of Python.

Clusters store these forms, so they must never change.
"""

from __future__ import annotations

import copyreg
import dataclasses
import enum
import math
import numbers
import os
import pickle
import sys
import types
from collections.abc import Iterator
from datetime import datetime, time, timedelta, timezone
from decimal import Decimal
from pathlib import PurePath, PureWindowsPath
from typing import Any

from holdfast._codec import model, pickles, texts
from holdfast._codec.writer import Writer
from holdfast._core import pb

CODEC = "python-key"
_MAX_EXPONENT = 10_000


def canonical(key: Any, faithful: bool) -> pb.Value:
    """Returns the canonical form of a hashable object.

    A key that differs from its own copy, such as NaN, can never be found. With `faithful` it gets a unique form, as
    in the standard manager. Otherwise it causes a TypeError.
    """
    forms = _Forms()
    form = forms.of(key, 1)
    if not forms.doubtful or pickle.loads(pickle.dumps(key)) == key:
        return form
    if not faithful:
        raise TypeError(f"{key!r} is not equal to a copy of itself, so it cannot be a key. Use a name or a number.")
    return _tagged("unique", _plain(os.urandom(16)))


def identity(key: pb.Value) -> object:
    """Returns a hashable object that is equal for those keys that are equal in the cluster."""
    kind = key.WhichOneof("kind")
    if kind == "list":
        is_set = key.list.flavor in (pb.ListValue.SET, pb.ListValue.FROZEN_SET)
        return is_set, tuple(map(identity, key.list.elements))
    if kind == "map":
        return frozenset((identity(each.key), identity(each.value)) for each in key.map.entries)
    return (pb.Value(**{kind: getattr(key, kind)}) if key.original or key.fingerprint else key).SerializeToString()


class _Forms:
    def __init__(self) -> None:
        self.doubtful = False
        self._path: list[int] = []  # ids of the objects whose state is being written

    def of(self, obj: Any, depth: int) -> pb.Value:
        if depth > model.MAX_DEPTH:
            raise ValueError(f"The key is nested deeper than {model.MAX_DEPTH} levels. Use a simpler key.")
        if obj is None or type(obj) is model.Opaque:
            return _plain(obj)
        if isinstance(obj, str):
            text = str.__str__(obj)
            return (
                _plain(text) if model.is_unicode(text) else _tagged("str", _plain(text.encode(errors="surrogatepass")))
            )
        if isinstance(obj, bytes | bytearray):
            return _plain(bytes(obj))
        if isinstance(obj, numbers.Complex | Decimal):
            return self._number(obj)
        if isinstance(obj, tuple | list):
            return _list([self.of(each, depth + 1) for each in obj], pb.ListValue.TUPLE)
        if isinstance(obj, frozenset | set | dict):
            parts = obj.items() if isinstance(obj, dict) else obj
            form = _list(model.in_order(self.of(each, depth + 1) for each in parts), pb.ListValue.FROZEN_SET)
            return _tagged("dict", form) if isinstance(obj, dict) else form
        if type(obj) in (datetime, time):
            return _moment(obj)
        if texts.write(obj):
            return _plain(obj)
        if id(obj) in self._path:
            return _tagged("cycle", _plain(self._path.index(id(obj))))
        self._path.append(id(obj))
        tag, state = self._state(obj)
        form = _tagged(tag, self.of(state, depth + 1))
        self._path.pop()
        return form

    def _number(self, number: Any) -> pb.Value:
        if isinstance(number, numbers.Integral):
            return _plain(int(number))
        if number.imag:
            return _tagged("complex", self._number(number.real), self._number(number.imag))
        if isinstance(number, Decimal) and abs(number.adjusted()) > _MAX_EXPONENT:
            raise ValueError(f"The exponent of the key {number} is beyond {_MAX_EXPONENT}. Use its text as the key.")
        try:
            above, below = number.real.as_integer_ratio()
        except OverflowError:
            return _plain(math.copysign(math.inf, number.real))
        except ValueError:
            self.doubtful = True
            return _tagged("nan")
        if below == 1:
            return _plain(above)
        if above.bit_length() <= sys.float_info.mant_dig and (above / below).as_integer_ratio() == (above, below):
            return _plain(above / below)
        return _tagged("fraction", _plain(above), _plain(below))

    def _state(self, obj: Any) -> tuple[str, Any]:
        """Returns a tag, and the parts on which the equality of an object depends."""
        if isinstance(obj, enum.Enum):
            return _name(type(obj)), obj.value if isinstance(obj, enum.Flag) else obj.name
        if isinstance(obj, PurePath):
            return ("windows-path", str(obj).lower()) if isinstance(obj, PureWindowsPath) else ("path", str(obj))
        if isinstance(obj, range):
            return "range", (*obj[:2], *obj[-1:])
        if isinstance(obj, type | types.FunctionType):
            return "global", _name(obj)
        self.doubtful = True
        if dataclasses.is_dataclass(obj):
            return _name(type(obj)), [getattr(obj, each.name) for each in dataclasses.fields(obj) if each.compare]
        reducer = copyreg.dispatch_table.get(type(obj))
        reduced = reducer(obj) if reducer else obj.__reduce_ex__(pickles.PROTOCOL)
        if isinstance(reduced, str):
            return "global", f"{getattr(obj, '__module__', '')}:{reduced}"
        return _name(type(obj)), [list(part) if isinstance(part, Iterator) else part for part in reduced[1:]]


def _moment(moment: datetime | time) -> pb.Value:
    offset = moment.utcoffset()
    local = moment.replace(tzinfo=None, fold=0)
    if offset is None:
        return _plain(local)
    if isinstance(local, time):
        return _tagged("time", _plain(datetime.combine(datetime.min, local) - datetime.min - offset))
    elapsed = local - datetime.min - offset
    if timedelta() <= elapsed <= datetime.max - datetime.min:
        return _plain((local - offset).replace(tzinfo=timezone.utc))
    return _tagged("datetime", _plain(elapsed))


def _name(definition: Any) -> str:
    module = definition.__module__  # a spawned child has the main module under another name
    return f"{'__main__' if module == '__mp_main__' else module}:{definition.__qualname__}"


def _plain(obj: Any) -> pb.Value:
    return pb.Value.FromString(Writer().write(obj, in_key=True))


def _list(elements: list[pb.Value], flavor: int) -> pb.Value:
    return pb.Value(list=pb.ListValue(elements=elements, flavor=flavor))


def _tagged(tag: str, *parts: pb.Value) -> pb.Value:
    payload = _list([pb.Value(text=tag), *parts], pb.ListValue.LIST).SerializeToString()
    return pb.Value(opaque=pb.Opaque(codec=CODEC, payload=payload, canonical=True))
