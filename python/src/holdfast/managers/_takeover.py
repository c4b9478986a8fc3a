# SPDX-License-Identifier: Apache-2.0
"""Puts Holdfast in the place of the standard manager, for `python -m holdfast run`."""

from __future__ import annotations

import multiprocessing.spawn
from typing import Any

from holdfast.managers._manager import BaseManager, SyncManager
from holdfast.managers._proxy import standard


def install(auto_release: bool) -> None:
    """Replaces the standard managers in this process, and in the children that `multiprocessing` starts."""
    BaseManager._auto_release = auto_release
    standard.BaseManager, standard.SyncManager = BaseManager, SyncManager  # `multiprocessing.Manager` looks there
    original = multiprocessing.spawn.get_preparation_data

    def preparation(name: str) -> dict[str, Any]:
        return {**original(name), "holdfast": _Installation()}

    multiprocessing.spawn.get_preparation_data = preparation
    # The fork server must not import the program: its classes would get the standard bases.
    multiprocessing.set_forkserver_preload(["holdfast.managers"])


class _Installation:
    """Calls `install` when a child unpickles it, which is before the child imports the program."""

    def __reduce__(self) -> tuple[Any, ...]:
        return install, (BaseManager._auto_release,)
