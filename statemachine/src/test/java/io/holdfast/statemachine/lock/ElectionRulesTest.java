// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ElectionAnswer;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.UsageScripts;
import io.holdfast.statemachine.core.ReadContext;
import org.junit.jupiter.api.Test;

class ElectionRulesTest {
    private final Script script = new Script();

    private ElectionAnswer leader() {
        return script.ask(ElectionDsl.leader(script.object("E").value())).getElection();
    }

    @Test
    void candidates_winInOrder_withTheirValues() {
        script.play("""
                a open E election              | a created
                a election.campaign E 'a'      | a granted #1
                b election.campaign E 'b' 0    | b timed-out
                b election.campaign E 'b' 5s   | -
                c election.campaign E 'c'      | -
                d election.campaign E 'd'      | -
                tick 5s                        | b timed-out
                restart                        | -
                a election.resign E #1         | c granted #2, a true
                """);
        assertThat(leader().getValue().getText()).isEqualTo("c");
        assertThat(leader().getToken()).isEqualTo(script.token("#2")).isGreaterThan(script.token("#1"));
        assertThat(leader().getSession()).isEqualTo(script.session("c").value());

        script.play("""
                d cancel 1                     | d CANCELLED, d true
                c election.resign E #2         | c true
                """);
        assertThat(leader()).isEqualTo(ElectionAnswer.getDefaultInstance());
    }

    @Test
    void token_proclaimsResignsAndGuards_onlyInItsTerm() {
        script.play("""
                a open E election              | a created
                a open V event                 | a created
                a election.campaign E 'a'      | a granted #1
                b election.proclaim E #1 'x'   | b STALE_TOKEN
                b election.resign E #1         | b false
                b event.set V if E#1           | b ok
                a election.campaign E 'again'  | -
                a election.resign E #1         | a granted #2, a true
                a election.resign E #1         | a false
                a election.proclaim E #1 'x'   | a STALE_TOKEN
                a event.set V if E#1           | a STALE_TOKEN
                a election.proclaim E #2 'y'   | a ok
                """);
        assertThat(script.inspect(script.object("E")).getElection().getValue().getText())
                .isEqualTo("y");
    }

    @Test
    void lockDelay_followsOnlyAnExpiry() {
        script.play("""
                a open E election 1s           | a created
                a election.campaign E 'a'      | a granted #1
                a election.await E #1          | -
                b election.campaign E 'b'      | -
                c election.campaign E 'c'      | -
                expire a                       | -
                tick 999ms                     | -
                tick 1ms                       | b granted #2
                close b                        | c granted #3
                """);
    }

    @Test
    void leader_learnsOfTheEndOfItsTerm_beforeItsSuccessor() {
        script.play("""
                a open E election 1s           | a created
                a election.campaign E 'a'      | a granted #1
                a election.await E #1          | -
                a election.await E #1          | a INVALID_ARGUMENT
                b election.await E #1          | b ok
                b election.campaign E 'b'      | -
                c lock.force E                 | a ok, b granted #2, c forced
                a election.await E #1          | a ok
                b election.await E #2          | -
                b cancel 3                     | b CANCELLED, b true
                b election.await E #2          | -
                a election.campaign E 'a'      | -
                c delete E                     | b ok, a OBJECT_DELETED, c true
                """);
    }

    @Test
    void electionsAndLocks_refuseEachOthersRequests() {
        script.play("""
                a open E election -1           | a INVALID_ARGUMENT
                a open E election              | a created
                a open E election 1s           | a OBJECT_MISMATCH
                a open L lock                  | a created
                a election.campaign L 'a'      | a OBJECT_MISMATCH
                a lock.acquire E               | a OBJECT_MISMATCH
                a election.campaign E 'a'      | a granted #1
                a lock.release E               | a OBJECT_MISMATCH
                a open C condition E           | a OBJECT_MISMATCH
                a election.campaign E [@L]     | a INVALID_ARGUMENT
                a election.proclaim E #1 ?     | a INVALID_ARGUMENT
                """);
        assertThat(script.ask(ElectionDsl.leader(script.object("L").value()))
                        .getRefused()
                        .getCode())
                .isEqualTo(RefusalCode.OBJECT_MISMATCH);
    }

    @Test
    void value_hasALimit_andOnlyALargeOneThatWaitsNeedsQuota() {
        script.play("a open E election | a created");
        UsageScripts.setQuota(script, "prefix: 'E' bytes: 1");
        String largest = "v".repeat(Limits.CANDIDATE_BYTES - 3);

        script.play("a election.campaign E '" + largest + "v' | a TOO_LARGE");
        assertThat(script.applied().completions().get(0).outcome().getRefused().getBound())
                .isEqualTo("candidate-bytes");
        script.play("a election.campaign E '" + largest + "' | a granted #1");
        script.play("b election.campaign E '" + largest + "' | b RESOURCE_EXHAUSTED");
        script.play("b election.campaign E 'host:8080' | -");
    }

    @Test
    void leadersThatAreEachOthersCandidates_areNoDeadlock() {
        script.play("""
                a open E election              | a created
                a open F election              | a created
                a election.campaign E 'a'      | a granted #1
                b election.campaign F 'b'      | b granted #2
                a election.campaign F 'a'      | -
                b election.campaign E 'b'      | -
                """);
        assertThat(LockWaitGraph.of(new ReadContext(script.view(), 0, 0)).getDeadlockedList())
                .isEmpty();
    }

    @Test
    void earlierClusterVersion_hasNoElections() {
        script.version(ClusterVersions.ELECTIONS - 1).play("a open E election | a UNSUPPORTED");
    }
}
