# SPDX-License-Identifier: Apache-2.0
"""Reads from the bytecode of a registered function where its result comes from. Nothing here calls the function."""

from __future__ import annotations

import dis
import inspect
import itertools
from types import FrameType
from typing import Any

_NEW_VALUES = ("LOAD_CONST", "LOAD_SMALL_INT", "BUILD_", "FORMAT_", "COMPARE_OP")
_NO_VALUES = ("STORE_", "POP_", "SWAP", "ROT_", "COPY", "DUP_", "NOP")


def may_return_stored(function: Any) -> bool:
    """Returns false for a class, and for a function that needs arguments or returns only literals."""
    try:
        inspect.signature(function).bind()
    except (TypeError, ValueError):
        return False
    if not inspect.isfunction(function.__func__ if inspect.ismethod(function) else function):
        return not isinstance(function, type)
    return any(
        each.opname == "RETURN_VALUE" and (each.is_jump_target or not before.opname.startswith(_NEW_VALUES))
        for before, each in itertools.pairwise(dis.get_instructions(function))
    )


def only_reads(function: Any) -> bool:
    return inspect.isfunction(function) and not any(
        each.opname.startswith(("CALL", "STORE", "DELETE")) for each in dis.get_instructions(function)
    )


def returns_its_call(frame: FrameType) -> bool:
    """Returns whether a frame returns the result of its current call at once."""
    rest = (each.opname for each in dis.get_instructions(frame.f_code) if each.offset > frame.f_lasti)
    return next(rest, "") == "RETURN_VALUE"


def has_other_result(frame: FrameType) -> bool:
    """Returns whether a frame can return an object that is neither a literal nor computed from its current call."""
    is_stored: dict[str, bool] = {}  # for each local variable, whether any assignment gives it such an object
    is_new = False  # the statement uses the current call, or a variable without such an object
    result = False  # the last computed value is such an object
    for before, each in itertools.pairwise(dis.get_instructions(frame.f_code)):
        is_new |= before.offset <= frame.f_lasti < each.offset
        if "LOAD_FAST" in before.opname:
            is_new |= not all(is_stored.get(name, True) for name in _names(before))
        if before.opname in ("LOAD_GLOBAL", "LOAD_DEREF"):
            result = True
        elif not before.opname.startswith(_NO_VALUES):
            result = not (is_new or before.opname.startswith(_NEW_VALUES))
        if each.opname == "RETURN_VALUE" and result:
            return True
        if each.opname.startswith("STORE_FAST"):
            is_stored.update({name: result or is_stored.get(name, False) for name in _names(each)})
        is_new &= not each.opname.startswith(("STORE_", "POP_", "RETURN_"))
    return False


def _names(instruction: dis.Instruction) -> tuple[str, ...]:
    return instruction.argval if isinstance(instruction.argval, tuple) else (instruction.argval,)
