# SPDX-License-Identifier: Apache-2.0
"""Exceptions of the client. A call that raises one has changed nothing, unless the class says otherwise."""

from __future__ import annotations

import queue
import sys
import threading
from typing import Any

from holdfast._core import pb

if sys.version_info >= (3, 13):
    _ShutDown = queue.ShutDown
else:
    _ShutDown = Exception


class HoldfastError(Exception):
    """Base class of these exceptions. They can be pickled."""

    code: int = 0
    """Number of the protocol's `RefusalCode`; 0 if the cluster did not refuse the call."""
    bound: str = ""
    """Name of the limit that was reached, if any."""
    step: int = 0
    """Refused step of a transaction, from 1; otherwise 0."""
    _refusal: bytes | None = None

    @property
    def refusal(self) -> Any:
        """The protocol's `Refusal`, or None if the cluster did not refuse the call."""
        return None if self._refusal is None else pb.Refusal.FromString(self._refusal)


class InvalidArgumentError(HoldfastError, ValueError):
    """An argument is missing, out of range or malformed."""


class TooLargeError(HoldfastError, ValueError):
    """A value, key, name or call exceeds its limit."""


class WrongTypeError(HoldfastError, TypeError):
    """A value is not of the type that the object holds."""


class OutOfRangeError(HoldfastError, OverflowError):
    """A number does not fit the object's typecode."""


class OutOfBoundsError(HoldfastError, IndexError):
    """No element has this index."""


class UnsupportedError(HoldfastError):
    """The operation needs a later cluster version."""


class ObjectMismatchError(HoldfastError):
    """The object with this name has another kind or other parameters."""


class ObjectDeletedError(HoldfastError):
    """The object was deleted."""


class NoSuchObjectError(HoldfastError):
    """No object has this name or id."""


class NotHeldError(HoldfastError, RuntimeError):
    """The caller does not hold the lock or the permits."""


class LockLostError(HoldfastError):
    """A grant has ended before its release. Another owner may have held the lock meanwhile."""


class StaleTokenError(HoldfastError):
    """The token of a guard is no longer the current one of its lock."""


class ForeignGuardError(StaleTokenError, ValueError):
    """A guard is from another cluster, or from before a restore."""


class EntryLostError(HoldfastError):
    """Another call has removed or replaced the entry of a registration, which resumes when the key is free."""


class OverReleaseError(HoldfastError, ValueError):
    """The permits would exceed their maximum."""


class WaitCancelledError(HoldfastError):
    """The call was cancelled before it took effect."""


class BrokenBarrierError(HoldfastError, threading.BrokenBarrierError):
    """The barrier is broken, or was reset during the wait."""


class DeadlockError(HoldfastError):
    """Owners of locks would wait for each other in a cycle."""


class QueueShutDownError(HoldfastError, _ShutDown):
    """The queue is shut down. From Python 3.13 on, this is a `queue.ShutDown`."""


class WouldWaitError(HoldfastError):
    """A step of a transaction cannot take effect at once."""


class TransactionConflictError(HoldfastError):
    """Other clients have changed the data of a transaction in each of its attempts."""


class PermissionDeniedError(HoldfastError):
    """The user lacks a right, or has lost it during the wait."""


class ResourceExhaustedError(HoldfastError):
    """The limit in `bound` is reached. A later call may succeed."""


class CursorLostError(HoldfastError):
    """The leader no longer has the state of a read in several pages."""


class CompactedError(HoldfastError):
    """The cluster lacks events after the position of a watch. Read the state again."""


class DecodingError(HoldfastError):
    """A value cannot be decoded. The call that returned it has taken effect."""

    raw: Any = None
    """The value as a `holdfast.Opaque`, which a program can store again."""
    values: tuple[Any, ...] = ()
    """All values of the call, each decoded or else as an `Opaque`."""


class DeliveryLostError(HoldfastError):
    """The session of a delivery has ended. Its item is in the queue again, and another consumer may have it."""


class ServerFaultError(HoldfastError):
    """The server has failed, or its answer is unknown. If `code` is 0, the call may have taken effect."""


class SessionLostError(HoldfastError, ConnectionError):
    """The session has ended with all its grants. The call took effect once or not at all."""


class ClusterUnavailableError(HoldfastError, ConnectionError):
    """No session could be opened in time. The message has the result at each address."""


class OtherClusterError(HoldfastError):
    """Another cluster answers at the addresses. Connect a new client, and open the objects again."""


class AuthenticationError(HoldfastError):
    """The cluster has refused the credentials."""


class ClientClosedError(HoldfastError):
    """The client is closed. A call that was in progress took effect once or not at all."""


_BY_CODE: dict[int, type[HoldfastError]] = {
    pb.INVALID_ARGUMENT: InvalidArgumentError,
    pb.TOO_LARGE: TooLargeError,
    pb.WRONG_TYPE: WrongTypeError,
    pb.OUT_OF_RANGE: OutOfRangeError,
    pb.OUT_OF_BOUNDS: OutOfBoundsError,
    pb.UNSUPPORTED: UnsupportedError,
    pb.OBJECT_MISMATCH: ObjectMismatchError,
    pb.OBJECT_DELETED: ObjectDeletedError,
    pb.NO_SUCH_OBJECT: NoSuchObjectError,
    pb.NOT_HELD: NotHeldError,
    pb.HELD_BY_ANOTHER: NotHeldError,
    pb.STALE_TOKEN: StaleTokenError,
    pb.OVER_RELEASE: OverReleaseError,
    pb.CANCELLED: WaitCancelledError,
    pb.BROKEN: BrokenBarrierError,
    pb.DEADLOCK: DeadlockError,
    pb.SHUT_DOWN: QueueShutDownError,
    pb.WOULD_WAIT: WouldWaitError,
    pb.PERMISSION_DENIED: PermissionDeniedError,
    pb.RESOURCE_EXHAUSTED: ResourceExhaustedError,
    pb.CURSOR_LOST: CursorLostError,
    pb.COMPACTED: CompactedError,
    pb.INTERNAL: ServerFaultError,
    pb.SESSION_ENDED: SessionLostError,
}


def error_for(refusal: pb.Refusal) -> HoldfastError:
    """Returns the exception for a refusal of the cluster."""
    detail = refusal.detail or f"The cluster refused the call with the code {refusal.code}."
    if refusal.code == pb.HELD_BY_ANOTHER and refusal.HasField("holder"):
        holder = refusal.holder
        detail += f" (held by session {holder.session}, client {holder.client_name!r} on {holder.host!r})"
    error = _BY_CODE.get(refusal.code, ServerFaultError)(detail)
    error.code, error.bound, error.step = refusal.code, refusal.bound, refusal.step
    error._refusal = refusal.SerializeToString()
    return error
