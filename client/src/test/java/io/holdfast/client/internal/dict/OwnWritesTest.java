// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictRemove;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.Reply;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests for which writes a cache waits even in an outage. */
class OwnWritesTest {
    @Test
    void conditionalWrite_countsAsAChange_unlessItsReplyShowsNone() {
        DictCommand remove = DictCommand.newBuilder()
                .setRemove(DictRemove.getDefaultInstance())
                .build();
        for (boolean done : List.of(false, true)) {
            Reply reply = Reply.newBuilder()
                    .setDict(DictReply.newBuilder().setDone(done))
                    .build();
            assertThat(OwnWrites.changes(remove, reply, false)).isEqualTo(done);
        }
        assertThat(OwnWrites.changes(remove, Reply.getDefaultInstance(), false))
                .as("discarded result")
                .isTrue();
    }
}
