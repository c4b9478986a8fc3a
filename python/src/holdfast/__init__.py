# SPDX-License-Identifier: Apache-2.0
"""Client of Holdfast, a cluster that keeps locks, queues, dicts and other shared objects.

`holdfast.Client` blocks, `holdfast.aio.Client` is for asyncio, and `holdfast.managers` replaces
`multiprocessing.managers`. The exceptions are in `holdfast.errors`.
"""

import importlib
from typing import TYPE_CHECKING

from holdfast import errors as errors

if TYPE_CHECKING:
    from holdfast._api import *  # noqa: F403
else:
    # Each spawned child of a manager imports this package, and needs none of these classes.
    def __getattr__(name: str) -> object:
        if name[:1].isupper() or name == "__all__":
            api = importlib.import_module("holdfast._api")
            if hasattr(api, name):
                return getattr(api, name)
        raise AttributeError(f"module 'holdfast' has no attribute {name!r}")

    def __dir__() -> list[str]:
        return [*globals(), *__getattr__("__all__")]
