// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Command;
import org.junit.jupiter.api.Test;

/** Tests the report of returnable outcomes at the end of a session. */
class AcknowledgementsTest {
    private final Acknowledgements received = new Acknowledgements();

    @Test
    void report_hasEachOutcome_whateverCarriesItsAcknowledgement() {
        received.add(1, true);
        received.urgentRequest(4);
        received.add(2, true);
        received.drainTo(Command.newBuilder().setSequence(5));
        received.add(3, true);
        received.add(4, false);

        assertThat(received.seal()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void outcomeOfALaterCommand_provesTheAcknowledgement() {
        received.add(1, true);
        received.urgentRequest(3);
        received.add(2, true);
        received.drainTo(Command.newBuilder().setSequence(4));
        received.add(3, true);
        received.drainTo(Command.newBuilder().setSequence(5));
        received.add(4, false);

        assertThat(received.seal()).containsExactly(3L);
    }

    @Test
    void acknowledgementOfAnEarlierConnection_isNotProvedByACommandThatIsSentAgain() {
        received.add(1, true);
        received.urgentRequest(1);
        received.reconnected();
        received.add(2, false);

        assertThat(received.seal()).containsExactly(1L);
    }
}
