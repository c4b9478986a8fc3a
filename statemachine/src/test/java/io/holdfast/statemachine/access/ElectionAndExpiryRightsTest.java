// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ElectionAndExpiryRightsTest {
    private final Script script = new Script();
    private final Administrator root = new Administrator(script);

    @BeforeEach
    void addUsers() {
        root.add("m", "create,manage *");
        root.add("a", "write *");
        root.add("b", "write *");
        root.add("r", "read *");
        root.enable();
    }

    @Test
    void campaignNeedsWrite_andDeposingNeedsManage() {
        script.play("""
                m open E election          | m created
                r election.campaign E 'r'  | r PERMISSION_DENIED
                a election.campaign E 'a'  | a granted #1
                b lock.force E             | b PERMISSION_DENIED
                m lock.force E             | m forced
                """);
    }

    @Test
    void revocation_endsTheWaitsOfCandidateAndLeader_whichMayStillResign() {
        script.play("""
                m open E election          | m created
                a election.campaign E 'a'  | a granted #1
                a election.await E #1      | -
                b election.campaign E 'b'  | -
                """);
        root.revoke("b", "write *");
        assertThat(script.reported()).isEqualTo("b PERMISSION_DENIED");
        root.revoke("a", "write *");
        assertThat(script.reported()).isEqualTo("a PERMISSION_DENIED");
        script.play("""
                a election.proclaim E #1 1 | a PERMISSION_DENIED
                a election.resign E #1     | a true
                """);
    }

    @Test
    void timeToLive_needsManage() {
        script.play("""
                m open D dict              | m created
                a ttl D 1s                 | a PERMISSION_DENIED
                m ttl D 1s                 | m true
                a ttl D                    | a PERMISSION_DENIED
                tick 1s                    | -
                m open D dict              | m created
                """);
    }
}
