# SPDX-License-Identifier: Apache-2.0
"""Prints the API of the package as lines `subject | claim`, for the recording of a release in tests/releases."""

from __future__ import annotations

import dataclasses
import enum
import importlib
import inspect
import re
from collections.abc import Iterable, Iterator
from typing import Any

_MODULES = ("holdfast", "holdfast.aio", "holdfast.errors", "holdfast.managers")
_VARIES_WITH_PYTHON = re.compile(r"extends ShutDown$|managers\.(ShutDown|SetProxy)(?! \| exists)")
_SPECIAL = {
    f"__{name}__"
    for name in "init call enter exit aenter aexit iter next aiter anext len contains getitem setitem delitem".split()
}


def describe() -> list[str]:
    """Returns the facts of all public modules, and the settings that clients and managers accept as keywords."""
    facts = set(_fields("settings", importlib.import_module("holdfast._core.settings").Settings))
    for module in map(importlib.import_module, _MODULES):
        defined = [name for name, value in vars(module).items() if name[0] != "_" and _is_ours(value)]
        for name in getattr(module, "__all__", defined):
            facts.update(facts_of(f"{module.__name__}.{name}", getattr(module, name)))
    return sorted(fact for fact in facts if not _VARIES_WITH_PYTHON.search(fact))


def breaks(recorded: Iterable[str], current: Iterable[str]) -> list[str]:
    """Returns the claims that are lost, and the arguments that a known function has begun to require."""
    before, now = set(recorded), set(current)
    subjects = {fact.split(" | ")[0] for fact in before}
    lost = [f"lost: {fact}" for fact in before - now if " | requires " not in fact]
    return sorted(lost + [f"new: {fact}" for fact in now - before if fact.split(" | requires ")[0] in subjects])


def facts_of(subject: str, value: Any) -> Iterator[str]:
    """Describes a class, function or attribute. Details of the standard library vary with Python, and are left out."""
    yield f"{subject} | exists"
    if inspect.isclass(value) and _is_ours(value):
        yield from _class(subject, value)
    elif inspect.isroutine(value) and _is_ours(value):
        yield from _parameters(subject, value)
    elif isinstance(value, property) and value.fset:
        yield f"{subject} | can be set"


def _is_ours(value: object) -> bool:
    return str(getattr(value, "__module__", "")).startswith("holdfast")


def _class(subject: str, cls: type[Any]) -> Iterator[str]:
    if issubclass(cls, enum.Enum):
        yield from (f"{subject}.{member.name} | is {member.value!r}" for member in cls)
        return
    if issubclass(cls, BaseException):
        yield from (f"{subject} | extends {base.__name__}" for base in cls.__mro__[1:-1])
    if cls.__hash__ is not None:
        yield f"{subject} | is hashable"
    if dataclasses.is_dataclass(cls):
        yield from _fields(subject, cls)
    for name in {name for base in cls.__mro__ if _is_ours(base) for name in vars(base)}:
        # Programs get the other objects from a client or manager.
        if name == "__init__" and not subject.endswith(("Client", "Manager", "Error", "Guard", "Opaque")):
            continue
        if name[0] != "_" or name in _SPECIAL:
            yield from facts_of(f"{subject}.{name}", getattr(cls, name))
            if type(inspect.getattr_static(cls, name)).__name__ == "StepOperation":
                yield f"{subject}.{name} | is a step"


def _fields(subject: str, cls: Any) -> Iterator[str]:
    for field in dataclasses.fields(cls):
        if field.name[0] != "_":
            yield f"{subject}.{field.name} | exists"
            if _is_literal(field.default):
                yield f"{subject}.{field.name} | default {field.default!r}"


def _parameters(subject: str, function: Any) -> Iterator[str]:
    parameters = [each for each in inspect.signature(function).parameters.values() if each.name != "self"]
    for position, each in enumerate(parameters, 1):
        if each.kind in (each.VAR_POSITIONAL, each.VAR_KEYWORD):
            yield f"{subject} | takes {each.kind.description} arguments"
            continue
        if each.kind != each.KEYWORD_ONLY:
            yield f"{subject} | argument {position} is {each.name}"
        if each.kind != each.POSITIONAL_ONLY:
            yield f"{subject} | takes the keyword {each.name}"
        if each.default is each.empty:
            yield f"{subject} | requires {each.name}"
        elif _is_literal(each.default):
            yield f"{subject} | default of {each.name} is {each.default!r}"


def _is_literal(value: object) -> bool:
    return value is None or isinstance(value, str | bytes | int | float | tuple)


if __name__ == "__main__":
    print(*describe(), sep="\n")
