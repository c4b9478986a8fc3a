// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static io.holdfast.statemachine.UsageScripts.setQuota;
import static io.holdfast.statemachine.UsageScripts.usage;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.UsageRecount;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the count of older data, the reports, and the commands that work while a disk is low. */
class UsageTest {
    private static final int OLD = ClusterVersions.QUOTAS - 1;
    private static final String LONG = "'" + "x".repeat(100) + "'";

    /** Commands in which {@code %} stands for a digit. */
    private static final List<String> TRAFFIC = List.of(
            "dict.put a/d% % " + LONG,
            "dict.put a/d% % %",
            "dict.put a/d% % @N%",
            "dict.put N% % " + LONG + " ttl 1%",
            "dict.put N% % @N%",
            "dict.remove a/d% %",
            "dict.clear a/d%",
            "queue.put b/q% % " + LONG,
            "queue.get b/q% within 0",
            "queue.receive b/q% within 0",
            "queue.nack b/q% 1%",
            "queue.clear b/q%",
            "namespace.set n% x% " + LONG,
            "list.extend a/l% %",
            "list.pop a/l%",
            "array.set c/r% %500 1",
            "open a/new%% lock",
            "delete a/new%%",
            "drop N%");

    private static Command.Builder command(Script script, String text) {
        return KindDsls.command(script, List.of(text.split(" ")));
    }

    @Test
    void countOfOlderData_equalsARecount_whateverClientsDoMeanwhile() {
        for (int seed = 0; seed < 5; seed++) {
            Random random = new Random(seed);
            Script script = objectsOfTheOldVersion();
            traffic(script, random, 120);
            script.version(ClusterVersions.QUOTAS).work(10 + random.nextInt(150));
            script.apply();
            assertThat(usage(script, "").getCounting()).isTrue();
            for (int round = 0; round < 6; round++) {
                String prefix = List.of("a/d", "a/new", "b/", "n", "a", "").get(random.nextInt(6));
                script.applyAll(UsageScripts.item(0, "set { prefix: '" + prefix + "' bytes: 9000 }"));
                traffic(script, random, 25);
                script.restart();
            }
            script.finish();

            assertThat(usage(script, "").getCounting()).isFalse();
            try {
                UsageRecount.check(script.view());
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static Script objectsOfTheOldVersion() {
        Script script = new Script().version(OLD).acknowledgeAtOnce();
        for (int i = 0; i < 3; i++) {
            script.play("""
                    a open a/d% dict                 | a created
                    a open a/l% list                 | a created
                    a open b/q% queue max 4          | a created
                    a open c/r% array i 3000         | a created
                    a open n% namespace              | a created
                    a create N% dict                 | a created
                    """.replace("%", String.valueOf(i)));
        }
        return script;
    }

    private static void traffic(Script script, Random random, int commands) {
        for (int i = 0; i < commands; i++) {
            String text = TRAFFIC.get(random.nextInt(TRAFFIC.size()));
            while (text.contains("%")) {
                text = text.replaceFirst("%", String.valueOf(random.nextInt(3)));
            }
            script.send(script.session("a"), command(script, text));
            if (random.nextInt(10) == 0) {
                script.tick(5);
            }
        }
    }

    @Test
    void countOfOlderData_staysWithinTheBudget_andFindsTheContainersOfNestedObjects() {
        Script script = new Script().version(OLD).play("""
                a create Inner dict         | a created
                a create Outer dict         | a created
                a open t/root dict          | a created
                a dict.put Outer 0 @Inner   | a done
                a dict.put t/root 0 @Outer  | a done
                """);
        for (int i = 0; i < 500; i++) {
            script.play("a dict.put Inner " + i + " 1 | a done");
        }

        script.version(ClusterVersions.QUOTAS).work(500);
        script.apply();
        List<ApplyResult> entries = script.finish();

        assertThat(entries).hasSizeGreaterThan(10).allMatch(entry -> entry.work() < 200);
        assertThat(usage(script, "t/").getObjects()).isEqualTo(3);
        UsageRecount.check(script.view());
    }

    @Test
    void newQuota_countsItsNamesInPieces_andThenApplies() {
        Script script = new Script();
        for (int i = 10; i < 60; i++) {
            script.play("a open t/n" + i + " lock | a created");
        }
        script.work(100);
        setQuota(script, "prefix: 't/n' objects: 50");
        script.play("a delete t/n10 | a true").play("a delete t/n59 | a true").play("a open t/n0 lock | a created");
        assertThat(UsageScripts.overview(script).getPrefixes(2).getCounting()).isTrue();
        assertThat(usage(script, "t/n").getObjects()).isEqualTo(49);

        script.play("restart | -").finish();

        script.play("a open t/n1 lock | a created").play("a open t/n2 lock | a RESOURCE_EXHAUSTED");
        UsageRecount.check(script.view());
    }

    private static LogItem put(Script script, String dict, int key) {
        return script.item(script.session("a"), command(script, "dict.put " + dict + " " + key + " " + LONG));
    }

    @Test
    void newQuota_countsEarlierCommandsOfItsEntry() {
        Script script = new Script().play("a open t/d dict | a created");
        long empty = usage(script, "t/").getBytes();
        script.apply(put(script, "t/d", 1));
        long twoKeys = empty + 2 * (usage(script, "t/").getBytes() - empty);
        LogItem quota = UsageScripts.item(0, "set { prefix: 't/' bytes: " + twoKeys + " }");

        script.apply(put(script, "t/d", 2), quota, put(script, "t/d", 3));

        assertThat(script.inspect(script.object("t/d")).getDict().getSize()).isEqualTo(2);
        UsageRecount.check(script.view());
    }

    @Test
    void cursorWithinAnEntry_hasTheUsageOfItsPosition_andChangesNothing() {
        List<Long> seen = new ArrayList<>();
        List<Long> work = new ArrayList<>();
        for (boolean reads : List.of(false, true)) {
            Script script = new Script().play("a open t/d dict | a created");
            LogEntry entry = LogEntry.newBuilder()
                    .addItems(put(script, "t/d", 1))
                    .addItems(put(script, "t/d", 2))
                    .build();
            Kernel kernel = script.kernel();
            ApplyListener reader = (position, context) -> {
                try (StateCursor state = kernel.openCursorAt(context)) {
                    seen.add(state.usage("t/", "").getPrefixes(0).getBytes());
                }
            };
            work.add(kernel.apply(kernel.appliedIndex() + 1, 1, entry, reads ? reader : ApplyListener.NONE)
                    .work());
            UsageRecount.check(script.view());
        }

        assertThat(seen.get(1) - seen.get(0)).isGreaterThan(100).isEqualTo(seen.get(2) - seen.get(1));
        assertThat(work.get(1)).isEqualTo(work.get(0));
    }

    /** Replicas of the previous release update the sums for each command, and must stop at the same item. */
    @ParameterizedTest
    @CsvSource({"d, 70", "t/d, 78"})
    void sharedSums_countAsWorkOfEachCommand(String dict, long work) {
        Script script = new Script().version(8).play("a open " + dict + " dict | a created");
        assertThat(script.apply(put(script, dict, 1), put(script, dict, 2)).work())
                .isEqualTo(work);
    }

    @Test
    void reports_readABoundedNumberOfRows() {
        Script script = new Script();
        script.apply();
        UsageRow one = UsageRow.newBuilder().setBytes(2).setObjects(1).build();
        script.change(context -> {
            context.rows().setVersion(ClusterVersions.QUOTAS);
            for (int i = 0; i <= UsageReports.NAMES_AT_ONCE; i++) {
                context.rows().upsert(Tables.NAME_USAGE, Tables.NAME_USAGE.key("n" + i), one);
            }
            for (int i = 0; i <= UsageReports.LISTED; i++) {
                context.rows().upsert(Tables.PREFIX_USAGE, Tables.PREFIX_USAGE.key(i + "/"), one);
            }
        });
        setQuota(script, "prefix: 'z/'");

        try (StateCursor state = script.kernel().openCursor()) {
            UsageReport first = state.usage("n", "");
            UsageReport rest = state.usage("n", first.getNext());
            assertThat(first.getPrefixes(0).getObjects()).isEqualTo(UsageReports.NAMES_AT_ONCE);
            assertThat(rest.getPrefixes(0).getObjects()).isEqualTo(1);
            assertThat(rest.getNext()).isEmpty();
            assertThat(state.usage("o", "a").getPrefixes(0).getObjects()).isZero();
            assertThat(state.usage().getTruncated()).isTrue();
            assertThat(state.usage().getPrefixesCount()).isEqualTo(UsageReports.LISTED + 2);
        }
    }

    @Test
    void lowDisk_refusesTheCommandsThatGrow_andNoOthers() {
        Script script = new Script().play("""
                a open D dict           | a created
                a open L list           | a created
                a open N namespace      | a created
                a open A array q 3000   | a created
                a dict.put D 'n' 1      | a done
                a dict.put D 's' LONG   | a done
                a list.extend L 1 LONG  | a done
                a namespace.set N x 1   | a ok
                a array.set A 1500 1    | a ok
                """.replace("LONG", LONG));
        String growing = """
                open New lock; create X lock; dict.put D 'm' 1; dict.put D 'n' LONG; dict.putIfAbsent D 'm' 1
                dict.replace D 'n' LONG; dict.update D {'n':2,'m':1}; list.set L 0 LONG; list.put L 0:1:1 1 2
                list.repeat L 2; list.repeat L 9000; namespace.set N y 1; namespace.set N x LONG; array.set A 2500 1
                """;
        String others = """
                open D dict; dict.put D 'n' 123456789; dict.put D 's' LONG ttl 5s; dict.putIfAbsent D 'n' LONG
                dict.replace D 'm' LONG; dict.replace D 'n' 123456789 2; dict.update D {'s':1,'m':1}; list.set L 0 2
                list.put L 1:2:1 1 2; list.repeat L 1; list.repeat L 0; namespace.set N x 2; array.set A 0 1
                array.cas A 1500 1 2; array.getAdd A 1501 1; array.addGet A 1 1; array.getSet A 2 1
                array.range A 1023:1025:1 [7,8]
                """;

        for (String text : growing.strip().split("; |\n", -1)) {
            long before = usage(script, "").getBytes();
            assertThat(whileLow(script, text).getRefused().getDetail())
                    .as(text)
                    .startsWith("The disk of the node n2 is nearly full.");
            assertThat(usage(script, "").getBytes()).isEqualTo(before);
        }
        for (String text : others.strip().split("; |\n", -1)) {
            assertThat(whileLow(script, text).hasDone()).as(text).isTrue();
        }
        UsageRecount.check(script.view());
    }

    private static Outcome whileLow(Script script, String text) {
        LogItem.Builder item =
                script.item(script.session("a"), command(script, text.replace("LONG", LONG))).toBuilder();
        item.getCommandBuilder().setLowDisk("n2");
        return script.apply(item.build()).completions().get(0).outcome();
    }
}
