# SPDX-License-Identifier: Apache-2.0
"""Logging that keeps the program's handlers, filters and record factory away from a session's thread and socket."""

from __future__ import annotations

import contextvars
import functools
import logging
import sys
from typing import Any

from holdfast._core import threads

in_transport = contextvars.ContextVar("holdfast.in_transport", default=False)
"""True on a session thread, and while any thread handles headers."""
lane = threads.Lane("holdfast-log")
_logger = logging.getLogger("holdfast")
_logger.addHandler(logging.NullHandler())


class _Log:
    """The logger "holdfast". A handler may block or call the client, so a lane logs for the session threads."""

    def _log(self, level: int, message: str, *arguments: object, exc_info: Any = None) -> None:
        if not in_transport.get():
            _logger.log(level, message, *arguments, exc_info=exc_info, stacklevel=2)
        elif level >= _logger.getEffectiveLevel():  # `isEnabledFor` may wait for the lock of the module
            cause = sys.exc_info() if exc_info is True else exc_info
            lane.post(functools.partial(_logger.log, exc_info=cause), level, message, *arguments)

    debug = functools.partialmethod(_log, logging.DEBUG)
    info = functools.partialmethod(_log, logging.INFO)
    warning = functools.partialmethod(_log, logging.WARNING)
    error = functools.partialmethod(_log, logging.ERROR)
    exception = functools.partialmethod(_log, logging.ERROR, exc_info=True)


log = _Log()


def _mute(logger: logging.Logger) -> None:
    """Drops the records of this client's connections. A filter would run only after the record factory."""
    enabled = logger.isEnabledFor
    vars(logger)["isEnabledFor"] = lambda level: not in_transport.get() and enabled(level)


# At the level DEBUG, hpack logs each header, including the credentials.
_mute(logging.getLogger("hpack.hpack"))
_mute(logging.getLogger("hpack.table"))
