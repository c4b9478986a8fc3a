// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.net.ProtocolException;
import java.util.List;

/** Type of a frame. Its code is part of the protocol between nodes. The bodies are messages of Ratis. */
enum FrameType {
    /** Reply to the last request of the connection. */
    REPLY(0),
    /** Reason why the last request has failed, in UTF-8. */
    FAILURE(1),
    APPEND(2),
    SNAPSHOT(3),
    VOTE(4),
    START_ELECTION(5),
    /** Request for the current term of the receiver, and for {@link #HAS_ROOM}. */
    TERM(6);

    /** Index in the reply to {@link #TERM} if the disk of the receiver is not low. Earlier releases always send 0. */
    static final long HAS_ROOM = 1;

    private static final List<FrameType> ALL = List.of(values());

    final int code;

    FrameType(int code) {
        this.code = code;
    }

    static FrameType of(int code) throws ProtocolException {
        for (FrameType type : ALL) {
            if (type.code == code) {
                return type;
            }
        }
        throw new ProtocolException("unknown type of frame: " + code);
    }
}
