# SPDX-License-Identifier: Apache-2.0
"""Decides whether a registered function only returns one stored object, which the cluster can then replace.

Only calls can prove that, and the standard manager makes none at its start. So the bytecode is checked first: a
function that computes its result, such as `lambda: jobs.get()`, is not called.
"""

from __future__ import annotations

import dis
import functools
import inspect
import itertools
from collections.abc import Collection
from typing import Any

_LOADS = ("LOAD_GLOBAL", "LOAD_DEREF", "LOAD_ATTR", "LOAD_FAST", "STORE_FAST_LOAD_FAST", "BINARY_SUBSCR")
_STORES = {"STORE_GLOBAL", "STORE_DEREF", "STORE_ATTR", "STORE_SUBSCR"}


def stored_object(function: Any, types: Collection[type], constructors: Collection[str]) -> Any:
    """Returns the object of one of the types that the function always returns; None if there is none."""
    try:
        if _only_returns(function, types, constructors) and type(found := function()) in types and function() is found:
            return found
    except Exception:
        pass  # it may need the initializer; otherwise its caller gets the error
    return None


def _only_returns(function: Any, types: Collection[type], constructors: Collection[str]) -> bool:
    if isinstance(function, type):
        return False
    inspect.signature(function).bind()
    # The defaults of a lambda usually bind variables. Those of another function are choices for its callers.
    if inspect.isfunction(function) and function.__name__ != "<lambda>":
        if any(type(each.default) not in types for each in inspect.signature(function).parameters.values()):
            return False
    while isinstance(function, functools.partial):
        function = function.func
    code = getattr(inspect.unwrap(function), "__code__", None) or type(function).__call__.__code__
    creates = not set(code.co_names).isdisjoint(constructors)
    if creates and hasattr(function, "cache_info"):
        return True
    names = ["BINARY_SUBSCR" if each.argrepr == "[]" else each.opname for each in dis.get_instructions(code)]
    results = [before for before, name in itertools.pairwise(names) if name == "RETURN_VALUE"]
    if not results or not all(name.startswith(_LOADS) for name in results):
        return False
    computes = any(name.startswith(("CALL", "BINARY_", "INPLACE_")) and name != "BINARY_SUBSCR" for name in names)
    if not computes:
        return True
    # It may log a message, or create the object at its first call.
    return not any("FAST" in name for name in results) and (creates or _STORES.isdisjoint(names))
