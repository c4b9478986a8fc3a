# SPDX-License-Identifier: Apache-2.0
"""Importing this module replaces the standard managers, for `python -m holdfast run`.

Each child of `multiprocessing` imports it before any module of the program, whose classes would otherwise get the
standard bases. The import itself does the work, because a fork server can only be told to import.
"""

from __future__ import annotations

from multiprocessing import forkserver, spawn
from typing import Any

from holdfast.managers._manager import BaseManager, SyncManager
from holdfast.managers._proxy import standard

_standard_preparation, _standard_preload = spawn.get_preparation_data, forkserver.set_forkserver_preload


def set_defaults(options: dict[str, Any]) -> None:
    """Sets the options of the managers in this process and in its children."""
    BaseManager._defaults = options


class _Defaults:
    def __reduce__(self) -> tuple[Any, ...]:
        return set_defaults, (BaseManager._defaults,)


def _preparation(name: str) -> dict[str, Any]:
    return {**_standard_preparation(name), "holdfast": _Defaults()}


def _preload(modules_names: list[str]) -> None:
    # The server would import the main module before all others.
    _standard_preload([__name__, *(name for name in modules_names if name != "__main__")])


standard.BaseManager, standard.SyncManager = BaseManager, SyncManager  # `multiprocessing.Manager` looks there
spawn.get_preparation_data = _preparation
vars(forkserver).update(set_forkserver_preload=_preload)
_preload([])
