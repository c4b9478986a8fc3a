# SPDX-License-Identifier: Apache-2.0
"""The standard library's server, for pools and for registered types that need Python code."""

from __future__ import annotations

import multiprocessing
import os
import pickle
import sys
import threading
import types
import warnings
from collections.abc import Iterable
from contextlib import suppress
from multiprocessing.managers import BaseManager as StandardBaseManager
from multiprocessing.managers import SyncManager as StandardSyncManager
from typing import Any


class NotReplicatedWarning(RuntimeWarning):
    """Some objects of a manager are in one of its processes, and not in the cluster."""


class PoolHost(StandardSyncManager):
    """The local process that runs pools. The subclass can be pickled after `holdfast run` has replaced its base."""


def stop_pools(hosts: dict[int, PoolHost]) -> None:
    if host := hosts.pop(os.getpid(), None):
        host.shutdown()


def warn(typeids: Iterable[str]) -> None:
    warnings.warn(
        f"The objects of {', '.join(typeids)} are not replicated, because nodes run no Python code. A process of the "
        "manager serves them, and they end with it.",
        NotReplicatedWarning,
        stacklevel=4,
    )


def start(manager: Any, initializer: Any, initargs: Iterable[Any]) -> None:
    """Starts the process. It sets the manager's address, state and `shutdown`."""
    if manager._ctx.get_start_method() != "fork" and hasattr(os, "fork"):
        try:
            pickle.dumps([type(manager), *(entry[0] for entry in manager._registry.values())])
        except (pickle.PicklingError, AttributeError, TypeError):  # a lambda works for a replicated type, so also here
            manager._ctx = multiprocessing.get_context("fork")
        except RuntimeError:
            pass  # such an object can be pickled while a child starts
    StandardBaseManager.start(manager, initializer, initargs)


def server_of(manager: Any, standard: Any) -> Any:
    """Returns the result of `get_server`: the standard server if there is one. Its end shuts the manager down."""
    server = standard or types.SimpleNamespace(
        address=manager.address,
        listener=types.SimpleNamespace(address=manager.address, close=manager.shutdown),
        stop_event=threading.Event(),
    )
    serve = standard.serve_forever if standard else lambda: server.stop_event.wait()

    def serve_forever() -> None:
        """Blocks until Ctrl-C or `stop_event`. Then shuts the manager down, and raises SystemExit."""
        with manager:
            with suppress(KeyboardInterrupt, SystemExit):
                serve()
            server.listener.accept = sys.exit  # the standard thread would retry a closed listener without a pause
        sys.exit(0)

    server.serve_forever, server.listener.close = serve_forever, manager.shutdown
    return server
