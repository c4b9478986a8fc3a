# SPDX-License-Identifier: Apache-2.0
"""Runs the listeners of a program for the threads of the client."""

from __future__ import annotations

import contextvars
import functools
from collections.abc import Callable

from holdfast._api.plans import Runner
from holdfast._core.call import log
from holdfast.errors import ClientClosedError

source: contextvars.ContextVar[object] = contextvars.ContextVar("holdfast-source", default=None)
"""The `origin` of the listener that runs in this thread or task. Its `close` must not wait for that listener."""


class Listener:
    """Function of the program. Create it in the caller's thread, which selects the event loop for asyncio."""

    def __init__(self, runner: Runner, function: Callable[..., object], origin: object = None) -> None:
        if not callable(function):
            raise TypeError(f"The listener is {function!r}. Pass a function.")
        self.function, self._origin, self._invoke = function, origin, runner.invoker(function)

    def __call__(self, *arguments: object) -> bool:
        """Blocks until the function ends. Logs its exception, and returns whether there was none.

        Raises ClientClosedError if its event loop is closed.
        """
        error = self._invoke(functools.partial(self._call, *arguments))
        if error is not None and not isinstance(error, ClientClosedError):
            log.error("listener failed listener=%r", self.function, exc_info=error)
        return error is None

    def _call(self, *arguments: object) -> object:
        source.set(self._origin)
        return self.function(*arguments)
