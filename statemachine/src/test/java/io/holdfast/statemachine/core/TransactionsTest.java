// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static io.holdfast.statemachine.UsageScripts.setQuota;
import static io.holdfast.statemachine.UsageScripts.usage;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.UsageRecount;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionsTest {
    private final Script script = new Script().acknowledgeAtOnce();

    @BeforeEach
    void open() {
        script.play("""
                a open D dict  | a created
                a open L lock  | a created
                a open Q queue | a created
                """);
    }

    @AfterEach
    void counters_equalARecount() {
        script.finish();
        UsageRecount.check(script.view());
    }

    private Outcome outcome() {
        List<Completion> all = script.applied().completions();
        return all.get(all.size() - 1).outcome();
    }

    @Test
    void conditions_selectTheBranch_andStepsSeeEarlierSteps() {
        script.play("""
                a tx when dict.get D 1 = absent ; then dict.put D 1 5 ; then dict.get D 1 | a then(done; 5)
                a tx when dict.get D 1 = absent ; then dict.put D 1 6 ; else dict.get D 1 | a else(5)
                a tx when dict.size D = 1 ; when dict.has D 2 = true ; then dict.clear D  | a else()
                a tx then dict.replace D 1 9 7 ; quiet dict.put D 1 8                     | a then(not 5; _)
                a tx                                                                      | a then()
                """);
    }

    @ParameterizedTest
    @CsvSource({
        "5, < 6, then()",
        "5, < 5, else()",
        "5, <= 5, then()",
        "5, > 4.5, then()",
        "5, >= 5.5, else()",
        "5, = 5.0, else()",
        "5, != absent, then()",
        "-0.0, >= 0, then()",
        "nan, < 1, else()",
        "nan, >= 1, else()",
        "9007199254740993, > 9007199254740992.0, then()",
        "99999999999999999999, > 9223372036854775807, then()",
        "-1.5, < -1, then()",
        "true, < 1, WRONG_TYPE",
        "5, < true, INVALID_ARGUMENT",
        "5, < absent, INVALID_ARGUMENT"
    })
    void comparison_isExact(String stored, String comparison, String outcome) {
        script.play("a dict.put D 1 " + stored + " | a done")
                .play("a tx when dict.get D 1 " + comparison + " | a " + outcome)
                .play("a tx when dict.get D 2 < 1 | a else()");
    }

    @Test
    void revisionOfAnEntry_changesWithEachWrite_andIsZeroForOlderEntries() {
        Script old = new Script().version(6).play("a open D dict | a created").play("a dict.put D 1 1 | a done");
        old.version(7).play("a tx when dict.revision D 1 = 0 ; then dict.put D 1 1 | a then(done 1)");
        old.play("a tx when dict.revision D 1 = " + old.kernel().revision() + " | a then()")
                .play("a tx when dict.revision D 1 = 0 | a else()")
                .play("a tx when dict.revision D 2 = absent | a then()");
    }

    @Test
    void steps_haveConsecutiveRevisions_andTheReplyHasTheLast() {
        script.play("a tx then dict.put D 1 1 ; then dict.get D 1 ; then dict.clear D | a then(done; 1; ok)");

        Reply reply = outcome().getDone();
        assertThat(reply.getTransaction().getResults(0).getReply().getRevision())
                .isEqualTo(reply.getRevision() - 1);
        assertThat(reply.getTransaction().getResults(2).getReply().getRevision())
                .isEqualTo(reply.getRevision());
    }

    @Test
    void refusedStep_restoresEveryRow() {
        script.play("""
                a open S semaphore 2 | a created
                a create X dict      | a created
                a create Y event     | a created
                a dict.put D 1 @Y    | a done
                a drop Y             | a true
                b event.wait Y 9s    | -
                a queue.put Q 1      | a ok
                a queue.receive Q    | a got 1:1*1
                b queue.get Q        | -
                """);
        List<Object> before = rows();

        script.play("a tx then dict.put D 1 @X ttl 1s ; then dict.clear D ; then lock.acquire L"
                + " ; then semaphore.acquire S 1 ; then queue.nack Q 1 ; then queue.put Q @X ; then queue.ack Q 7"
                + " | a NOT_HELD@7");

        assertThat(rows()).isEqualTo(before);
        script.play("tick 9s | b timed-out");
    }

    /** Returns all rows, except for those that record the outcome of a command. */
    private List<Object> rows() {
        List<Table<?>> ofOutcomes = List.of(Tables.META, Tables.SESSIONS, Tables.REPLIES, Tables.OUTCOME_USAGE);
        return Kinds.ALL.tables().stream()
                .filter(table -> !ofOutcomes.contains(table))
                .<Object>flatMap(table -> script.view().scan(table, table.key(), Integer.MAX_VALUE).stream())
                .toList();
    }

    @Test
    void waiters_areServedAfterTheLastStep_andNotByAnUndoneTransaction() {
        script.play("""
                a lock.acquire L                                                   | a granted #1
                b lock.acquire L                                                   | -
                c queue.get Q 2                                                    | -
                a tx then lock.release L ; then queue.put Q 1 ; then queue.ack Q 9 | a NOT_HELD@3
                a tx then lock.release L ; then lock.acquire L                     | a WOULD_WAIT@2
                a tx then queue.put Q 1 ; then queue.put Q 2                       | c got 1 2, a then(ok; ok)
                a tx then lock.release L                                           | b granted #2, a then(ok)
                """);
    }

    @Test
    void join_doesNotSeeAQueueThatIsFinishedOnlyBetweenSteps() {
        script.play("""
                a queue.put Q 1                              | a ok
                a queue.receive Q                            | a got 1:1*1
                b queue.join Q                               | -
                a tx then queue.ack Q 1 ; then queue.put Q 2 | a then(ok; ok)
                a queue.receive Q                            | a got 2:2*1
                a tx then queue.ack Q 2                      | b ok, a then(ok)
                """);
    }

    @Test
    void waitersOfAnObjectThatAStepDeletes_areRefusedAfterwards() {
        script.play("""
                a create X event                              | a created
                a dict.put D 1 @X                             | a done
                a drop X                                      | a true
                b event.wait X                                | -
                a tx quiet dict.remove D 1 ; then event.set X | a OBJECT_DELETED@2
                a tx quiet dict.remove D 1                    | b OBJECT_DELETED, a then(_)
                """);
    }

    @Test
    void stepThatCannotTakeEffectAtOnce_isRefused() {
        script.play("""
                a open F queue max 1                                                 | a created
                b lock.acquire L                                                     | b granted #1
                a tx then lock.acquire L 0                                           | a WOULD_WAIT@1
                a tx then queue.put F 1 ; then queue.put F 2                         | a WOULD_WAIT@2
                a tx when queue.size F = 1 ; then dict.clear D ; else lock.acquire L | a WOULD_WAIT@2
                b lock.release L                                                     | b ok
                """);
    }

    @Test
    void callsThatAreNoSteps_areRefused_alsoInTheOtherBranch() {
        script.play("""
                a open N lock none                        | a created
                a tx then dict.clear D ; else queue.get Q | a INVALID_ARGUMENT@2
                a tx then lock.force L                    | a INVALID_ARGUMENT@1
                a tx then delete D                        | a INVALID_ARGUMENT@1
                a tx then tx                              | a INVALID_ARGUMENT@1
                a tx then dict.page D                     | a INVALID_ARGUMENT@1
                a tx then dict.clear D ack 1              | a INVALID_ARGUMENT@1
                a tx when dict.page D = 1                 | a INVALID_ARGUMENT
                a tx then lock.acquire N                  | a INVALID_ARGUMENT@1
                b lock.acquire N 0                        | b granted #1
                """);
    }

    @Test
    void guards_areCheckedForTheWholeOrForTheirStep_andATokenCanBeACondition() {
        script.play("""
                a lock.acquire L                                           | a granted #1
                a tx then lock.release L ; then dict.put D 1 1 if L#1      | a STALE_TOKEN@2
                a tx guard L#1 ; then lock.release L ; then dict.put D 1 1 | a then(ok; done)
                a tx guard L#1 ; then dict.clear D                         | a STALE_TOKEN
                a tx held L#1 ; then dict.clear D ; else dict.get D 1      | a else(1)
                """);
    }

    @Test
    void transactionThatIsSentAgain_takesEffectOnce() {
        script.play("""
                b tx then queue.put Q 1 ; then dict.put D 1 1 | b then(ok; done)
                restart                                       | -
                b again 1                                     | b then(ok; done)
                b tx when queue.size Q = 1                    | b then()
                """);
    }

    @Test
    void quota_appliesToTheSumOfTheSteps() {
        script.play("a dict.put D 1 1 | a done").play("b queue.get Q | -");
        setQuota(script, "prefix: '' bytes: " + usage(script, "").getBytes());

        script.play("a tx then dict.put D 2 1 ; then dict.remove D 1 | a then(done; done 1)")
                .play("a tx then queue.put Q 1 ; then dict.put D 3 1 | a RESOURCE_EXHAUSTED")
                .play("a tx when dict.size D = 1 ; when queue.size Q = 0 | a then()");
    }

    @Test
    void stepToAList_doesNotDependOnTheBudgetOfTheEntry() {
        script.play("a open V list | a created").play("a list.extend V 3 1 2 | a done");
        script.work(1);

        assertThat(script.answer("a tx quiet list.sort V")).isEqualTo("a then(_)");
    }

    @Test
    void limits_areNamed_andChangeNothing() {
        String step = "quiet dict.put D 1 1";
        script.answer("a tx " + String.join(" ; ", Collections.nCopies(Limits.TRANSACTION_STEPS, step)));
        assertThat(outcome().hasDone()).isTrue();
        assertThat(bound(Limits.TRANSACTION_STEPS + 1, step)).isEqualTo("transaction-steps");
        assertThat(bound(Limits.TRANSACTION_STEPS + 1, "when dict.size D = 1")).isEqualTo("transaction-steps");

        String large = "'" + "x".repeat(800_000) + "'";
        script.answer("a dict.put D 2 " + large);
        assertThat(bound(3, "then dict.get D 2")).isEqualTo("transaction-result-bytes");
        assertThat(bound(100, "when dict.get D 2 != 1")).isEqualTo("transaction-work");
        assertThat(bound(5, "quiet dict.put D 3 " + large)).isEqualTo("transaction-work");
        script.play("a tx when dict.size D = 2 | a then()");
    }

    private String bound(int times, String part) {
        script.answer("a tx " + String.join(" ; ", Collections.nCopies(times, part)));
        assertThat(outcome().getRefused().getCode()).isEqualTo(RefusalCode.TOO_LARGE);
        assertThat(outcome().getRefused().getDetail())
                .contains(outcome().getRefused().getBound());
        return outcome().getRefused().getBound();
    }

    @Test
    void stepToAList_isWorthAnotherTry_onlyIfTheListIsBusy() {
        Script lists = new Script().play("a open L list | a created").play("a list.extend L 1 | a done");
        lists.answer("a list.repeat L 9000");
        lists.finish();
        assertThat(detail(lists.play("a tx then list.reverse L | a WOULD_WAIT@1")))
                .contains("Send it alone")
                .doesNotContain("again");
        lists.work(50);
        lists.play("a list.reverse L | -");
        assertThat(detail(lists.play("a tx then list.pop L | a WOULD_WAIT@1"))).contains("Try again later");
    }

    private static String detail(Script refused) {
        return refused.applied().completions().get(0).outcome().getRefused().getDetail();
    }
}
