// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import static io.holdfast.statemachine.UsageScripts.change;
import static io.holdfast.statemachine.UsageScripts.setQuota;
import static io.holdfast.statemachine.UsageScripts.usage;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.UsageScripts;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.UsageRecount;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class QuotaTest {
    private static final String LONG = "'" + "x".repeat(5_000) + "'";

    private final Script script = new Script();

    @AfterEach
    void counters_equalARecount() {
        script.finish();
        UsageRecount.check(script.view());
    }

    private long bytes(String prefix) {
        return usage(script, prefix).getBytes();
    }

    /** Sets a quota that leaves this many bytes. */
    private void leave(String prefix, long room) {
        setQuota(script, "prefix: '" + prefix + "' bytes: " + (bytes(prefix) + room));
    }

    private Refusal refusal() {
        return script.applied().completions().get(0).outcome().getRefused();
    }

    @Test
    void growthAboveAQuota_isRefusedWithItsNumbers_andChangesNothing() {
        script.play("a open t/d dict | a created").play("a open t/other dict | a created");
        setQuota(script, "prefix: 't/' bytes: 640");
        script.play("a dict.put t/d 1 1 | a done");
        long used = bytes("t/");

        script.play("a dict.update t/d {1:2,2:@t/other,3:3} | a RESOURCE_EXHAUSTED");

        assertThat(refusal().getBound()).isEqualTo("quota");
        assertThat(refusal().getDetail()).startsWith("The prefix 't/' has a quota of 640 bytes and uses " + used + ";");
        assertThat(script.applied().limitsReached()).containsExactly("quota");
        assertThat(bytes("t/")).isEqualTo(used);
        script.play("""
                a dict.remove t/d 2     | a not
                a dict.remove t/d 1     | a done 1
                a delete t/other        | a true
                a dict.clear t/other    | a OBJECT_DELETED
                """);
    }

    @Test
    void resultsThatAUserDoesNotAcknowledge_areBoundedOnceThereIsAQuota() {
        script.play("a open t/d dict | a created").play("b open t/d dict | b opened");
        script.play("a open t/B barrier 1 | a created").play("a barrier.wait t/B action | a runs 0 0");
        Value large = Value.newBuilder()
                .setBinary(ByteString.copyFrom(new byte[600_000]))
                .build();
        Supplier<Command.Builder> put = () -> DictDsl.put(script.object("t/d"), TestValues.text("k"), large);
        SessionId a = script.session("a");
        script.send(a, put.get());
        long second = script.send(a, put.get());
        script.send(a, put.get());
        addOutcomesOfOtherSessions(Limits.OUTCOME_BYTES_PER_USER);
        assertThat(script.call(a, put.get()).hasDone()).as("without a quota").isTrue();

        setQuota(script, "prefix: 'other/'");
        assertThat(script.call(a, put.get()).getRefused().getBound()).isEqualTo("outcome-bytes");
        assertThat(script.applied().limitsReached()).containsExactly("outcome-bytes");
        script.play("a barrier.done t/B 0 | a passed 0");
        assertThat(script.call(script.session("b"), put.get()).hasDone())
                .as("with few results")
                .isTrue();
        assertThat(script.call(a, put.get().addAcknowledged(second).addAcknowledged(second + 1))
                        .hasDone())
                .isTrue();
        assertThat(script.call(a, put.get()).hasRefused()).isTrue();
        addOutcomesOfOtherSessions(-Limits.OUTCOME_BYTES_PER_USER);
        assertThat(script.call(a, put.get()).hasDone())
                .as("while the user has room")
                .isTrue();
        script.close(a);
    }

    private void addOutcomesOfOtherSessions(long bytes) {
        Key key = Tables.OUTCOME_USAGE.key(0);
        script.change(context -> {
            context.rows().setVersion(ClusterVersions.QUOTAS);
            UsageRow row = context.rows().require(Tables.OUTCOME_USAGE, key);
            context.rows()
                    .update(
                            Tables.OUTCOME_USAGE,
                            key,
                            row.toBuilder().setBytes(row.getBytes() + bytes).build());
        });
    }

    @Test
    void nestedQuotas_allApply_andAnyPrefixCanHaveOne() {
        setQuota(script, "prefix: 't/' objects: 3");
        setQuota(script, "prefix: 't/a' objects: 1");
        setQuota(script, "prefix: 't/a0' objects: 0");
        script.play("a open t/a1 lock | a created").play("a open t/a2 lock | a RESOURCE_EXHAUSTED");
        assertThat(refusal().getDetail()).startsWith("The prefix 't/a' has a quota of 1 objects and uses 1;");
        script.play("""
                a open t/b lock  | a created
                restart          | -
                a open t/c lock  | a created
                a open t/d lock  | a RESOURCE_EXHAUSTED
                a open t/a1 lock | a opened
                a open u/d lock  | a created
                a delete t/a1    | a true
                a open t/a2 lock | a created
                """);
        assertThat(change(script, 0, "remove: 't/a'").hasDone()).isTrue();
        assertThat(change(script, 0, "remove: 't/'").hasDone()).isTrue();
        script.play("a open t/a3 lock | a created");
    }

    @Test
    void tenantAboveItsQuota_stillOverwritesTakesReleasesAndDeletes() {
        script.acknowledgeAtOnce().play("""
                a open t/d dict             | a created
                a open t/q queue max 2      | a created
                a open t/l lock             | a created
                a dict.put t/d 'n' 1        | a done
                a queue.put t/q 1 2         | a ok
                b queue.put t/q 3           | -
                """);
        setQuota(script, "prefix: 't/' bytes: 0 objects: 0");
        script.play("""
                a dict.put t/d 'n' 99999999 | a done 1
                a dict.put t/d 'm' 1        | a RESOURCE_EXHAUSTED
                a lock.acquire t/l          | a granted #1
                b lock.acquire t/l          | -
                a lock.release t/l #1       | b granted #2, a ok
                a queue.receive t/q         | b ok, a got 1:1*1
                a queue.nack t/q 1          | a ok
                a queue.get t/q 3           | a got 1:1*1 2 3
                a dict.clear t/d            | a ok
                a delete t/d                | a true
                a delete t/q                | a true
                a delete t/l                | a true
                """);
        assertThat(bytes("")).isZero();
    }

    @Test
    void deliveriesTakenItemsAndParkedPuts_count_untilTheyAreGone() {
        script.acknowledgeAtOnce().play("a open t/q queue max 1 | a created");
        leave("t/", 16_000);
        String put = "a queue.put t/q " + LONG;
        script.play(put + " | a ok").play("b queue.receive t/q | b got 1:" + LONG + "*1");
        script.play(put + " | a ok").play("c queue.get t/q | c got " + LONG);
        script.play("a queue.put t/q 1 | a ok").play(put + " | -");
        script.play(put + " | a RESOURCE_EXHAUSTED");
        script.play("c received 1 | -").play(put + " | -").play(put + " | a RESOURCE_EXHAUSTED");
        script.play("b queue.ack t/q 1 | b ok").play(put + " | -");
    }

    @Test
    void deadLetters_stayInTheirQueue_whileTheQuotaOfTheTargetIsUsedUp() {
        script.play("""
                a open t/dead queue                        | a created
                a open u/q queue deliveries 1 dead t/dead  | a created
                a open t/q queue deliveries 1 dead t/dead  | a created
                a queue.put u/q 1 2                        | a ok
                a queue.put t/q 3                          | a ok
                """);
        leave("t/", 1);
        script.play("""
                a queue.receive u/q 2  | a got 1:1*1 2:2*1
                a queue.nack u/q 1     | a ok
                a queue.nack u/q 2     | a ok
                a queue.receive t/q    | a got 1:3*1
                a queue.nack t/q 1     | a ok
                a queue.get t/dead 9   | a got 1 3
                a queue.receive u/q    | a got 2:2*2
                a queue.nack u/q 2     | a ok
                a queue.get t/dead 9   | a got 2
                """);
    }

    @Test
    void repeatOfSeveralEntries_isRefused_ifItsResultDoesNotFit() {
        script.play("a open t/l list | a created").play("a list.extend t/l 1 | a done");
        leave("t/", 34L * Limits.LIST_PIECE + 100);
        script.play("a list.repeat t/l " + 2 * Limits.LIST_PIECE + " | -").play("tick 1 | a RESOURCE_EXHAUSTED");
        script.play("a list.repeat t/l " + (Limits.LIST_PIECE + 1) + " | -").finish();
        assertThat(script.inspect(script.object("t/l")).getList().getSize()).isEqualTo(Limits.LIST_PIECE + 1);
    }

    @Test
    void anonymousObjects_moveToTheirFirstNamedContainer_withAllThatTheyContain() {
        script.play("""
                a open t/root dict          | a created
                a open u/root dict          | a created
                a create Inner dict         | a created
                a create Middle dict        | a created
                a create Outer dict         | a created
                a dict.put Middle 1 @Inner  | a done
                a dict.put Outer 1 @Middle  | a done
                """).play("a dict.put Inner 1 " + LONG + " | a done");
        assertThat(usage(script, "~").getObjects()).isEqualTo(3);
        leave("t/", 5_000);
        script.play("a dict.put t/root 1 @Outer | a RESOURCE_EXHAUSTED");
        leave("t/", 7_000);
        script.play("a dict.put t/root 1 @Outer | a done").play("a dict.put u/root 1 @Inner | a done");

        assertThat(usage(script, "t/").getObjects()).isEqualTo(4);
        assertThat(bytes("~")).isZero();
        script.play("a dict.put Inner 2 " + LONG + " | a RESOURCE_EXHAUSTED");
        script.play("a delete t/root | a true").play("a delete u/root | a true").play("close a | -");
        script.finish();
        assertThat(bytes("")).isZero();
    }

    @Test
    void objectWithoutItsName_countsUnderThatName() {
        script.play("""
                a open t/d dict           | a created
                a open u/root dict        | a created
                a dict.put u/root 1 @t/d  | a done
                a delete t/d              | a true
                """);
        leave("t/", 0);
        script.play("a dict.put t/d 1 1 | a RESOURCE_EXHAUSTED");
    }

    @Test
    void anonymousObjectOfAUser_countsWhereTheUserCreates_andOnlyAdministratorsChangeQuotas() {
        Administrator administrator = new Administrator(script);
        administrator.add("ann", "read shared/*", "create,read,write ann/*");
        setQuota(script, "prefix: 'ann/' bytes: 1000");
        administrator.enable();

        script.play("ann create X dict | ann created").play("ann dict.put X 1 " + LONG + " | ann RESOURCE_EXHAUSTED");

        assertThat(change(script, administrator.id("ann"), "remove: 'ann/'")
                        .getRefused()
                        .getCode())
                .isEqualTo(RefusalCode.PERMISSION_DENIED);
        assertThat(change(script, administrator.id("root"), "remove: 'ann/'").hasDone())
                .isTrue();
        script.play("ann dict.put X 1 " + LONG + " | ann done");
    }

    @Test
    void wrongChanges_andQuotasAboveTheLimit_areRefused() {
        for (String wrong : new String[] {
            "", "remove: 'none'", "set { bytes: 9223372036854775808 }", "set { prefix: '" + "x".repeat(513) + "' }"
        }) {
            assertThat(change(script, 0, wrong).getRefused().getCode())
                    .as(wrong)
                    .isEqualTo(RefusalCode.INVALID_ARGUMENT);
        }
        for (int i = 0; i < Limits.QUOTAS; i++) {
            setQuota(script, "prefix: '" + i + "/'");
        }
        assertThat(change(script, 0, "set { prefix: 'more' }").getRefused().getBound())
                .isEqualTo("quotas");
        setQuota(script, "prefix: '0/' bytes: 1");
    }

    @Test
    void restoredState_hasTheQuotasAndTheUsage() {
        script.play("a open t/l lock | a created");
        setQuota(script, "prefix: 't' objects: 1");

        RestoredState.prepare(script.store(), 1_000_000, ClusterVersions.LATEST);

        script.play("restart | -").play("b open t/m lock | b RESOURCE_EXHAUSTED");
    }

    @Test
    void overview_hasAllNamesFirstSegmentsAndQuotas() {
        script.play("""
                a open t/a/x lock | a created
                a open t/b lock   | a created
                a open plain lock | a created
                a create X lock   | a created
                """);
        setQuota(script, "prefix: 't/a/'");
        setQuota(script, "prefix: 'empty/'");
        script.finish();

        assertThat(UsageScripts.overview(script).getPrefixesList())
                .map((PrefixUsage each) -> each.getPrefix() + " " + each.getObjects() + " " + each.getBytes())
                .containsExactly(" 4 1037", "empty/ 0 0", "t/ 2 520", "t/a/ 1 261", "~ 1 256");
        assertThat(bytes("pl")).isEqualTo(261);
    }
}
