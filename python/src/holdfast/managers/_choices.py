# SPDX-License-Identifier: Apache-2.0
"""Calls with arguments of a replicated function, such as `def jobs(name="default")`.

Only the server has the function. It takes the calls from a queue, and replicates each object that they select.
"""

from __future__ import annotations

import queue
import traceback
from collections.abc import Callable
from typing import Any

from holdfast._core import threads
from holdfast.managers._anchor import Anchor
from holdfast.managers._proxy import Referent, proxy_of, standard
from holdfast.managers._queue import Queue

_ANSWER_SECONDS = 60
_WAITING_CALLS = 1_000


def serve(anchor: Anchor, select: Callable[..., Referent]) -> Referent:
    """Returns a queue for `ask`. A thread answers with `select` until the manager ends."""
    referent = Queue.publish(anchor, queue.Queue(_WAITING_CALLS), "")
    calls = proxy_of(referent)

    def answer(answers: Any, *call: Any) -> None:
        try:
            answers.put(proxy_of(anchor.invoke(select, call)))
        except Exception:
            answers.put(traceback.format_exc())

    def run() -> None:
        while not anchor.ended.is_set():
            try:
                answer(*calls.get())
            except Exception:  # the caller's timeout reports it
                anchor.ended.wait(1)

    threads.start("holdfast-choices", run)
    return referent


def ask(calls: Referent, typeid: str, args: tuple[Any, ...], kwds: dict[str, Any]) -> Any:
    """Returns the referent that the server's function selects. Raises RemoteError if that fails."""
    answers = proxy_of(Queue.publish(calls.anchor, queue.Queue(), ""))
    try:
        proxy_of(calls).put((answers, typeid, args, kwds), timeout=_ANSWER_SECONDS)
        found = answers.get(timeout=_ANSWER_SECONDS)
    except (queue.Empty, queue.Full):
        raise TimeoutError(
            f"The server has not answered {typeid} in {_ANSWER_SECONDS} s. It must run, and unpickle the arguments."
        ) from None
    if isinstance(found, str):
        raise standard.RemoteError(found)
    return found._referent
