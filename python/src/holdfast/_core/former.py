# SPDX-License-Identifier: Apache-2.0
"""The last connection to a leader, while the client searches for the next one."""

from __future__ import annotations

from holdfast._core import pb
from holdfast._core.heartbeat import Heartbeat
from holdfast._core.stream import Stream


class Former:
    """Keeps a connection open, because its end starts the grace period. Only the session thread uses it.

    A silent leader may only be slow, or the network may be. A new connection needs several round trips then, and the
    former one needs none. So the client returns to it if it answers.
    """

    def __init__(self) -> None:
        self._stream: Stream | None = None
        self._heartbeat: Heartbeat | None = None  # set while the client may return
        self._frames: list[pb.ServerFrame] = []  # one notice, and the answers to what is in flight

    def keep(self, stream: Stream, heartbeat: Heartbeat | None) -> None:
        """Takes a connection. Without its `heartbeat`, the client does not return to it."""
        self.close()
        self._stream, self._heartbeat = stream, heartbeat
        if heartbeat:
            heartbeat.use()  # later keep-alives end a rest on the leader

    def serve(self) -> None:
        """Reads the frames, and sends keep-alives, so that a slow leader keeps the session."""
        if (stream := self._stream) and (heartbeat := self._heartbeat):
            for frame in stream.receive():
                if frame.HasField("notice"):  # a leader without a majority sends these too
                    self._frames = [each for each in self._frames if not each.HasField("notice")]
                elif frame.WhichOneof("frame") in ("not_leader", "refused", "session_ended"):
                    return self.give_up()
                self._frames.append(frame)
            heartbeat.probe()
            stream.flush()
            if stream.failure:
                self.give_up()

    def take_if_answered(self) -> tuple[Stream, Heartbeat, list[pb.ServerFrame]] | None:
        """Hands the connection back with its unread frames, if one of them is an answer."""
        stream, heartbeat, frames = self._stream, self._heartbeat, self._frames
        if not (stream and heartbeat and self._has_answer()):
            return None
        self._stream = None
        self.give_up()
        return stream, heartbeat, frames

    def _has_answer(self) -> bool:
        return any(each.WhichOneof("frame") in ("keep_alive", "results") for each in self._frames)

    def give_up(self) -> None:
        """Excludes a return. The connection stays open."""
        self._heartbeat, self._frames = None, []

    def attempt_failed(self, attempt: Stream) -> None:
        """Handles a failure. A node at a limit ends new connections, and counts the former one too."""
        if self._stream and self._stream.route == attempt.route:
            self.make_room()

    def make_room(self) -> None:
        """Closes the connection for the next one, unless the client is about to return to it."""
        if not self._has_answer():
            self.close()

    def close(self) -> None:
        if self._stream:
            self._stream.close()
        self._stream = None
        self.give_up()
