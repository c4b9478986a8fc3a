// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastCommand;
import io.holdfast.cli.common.Json;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.value.Typecode;
import io.holdfast.server.json.ValueReader;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the commands for objects and sessions against a real node. */
@Timeout(120)
@Tag("slow")
@Tag("long")
class ObjectCommandsTest {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(1).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    private final HoldfastClient client = holdfast.connect();

    @TempDir
    private Path folder;

    /** Runs a command, and returns its exit code, a space and its output. The arguments follow the options. */
    private static String run(String line, String... arguments) {
        StringWriter output = new StringWriter();
        String[] words = (line + " --endpoints " + holdfast.cluster().connectString()).split(" ");
        int code = HoldfastCommand.commandLine(words[0])
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(Stream.of(words, arguments).flatMap(Stream::of).toArray(String[]::new));
        // InputAndOutputTest checks these notices.
        return (code + " " + output)
                .replaceAll("holdfast: created the .*\n", "")
                .strip();
    }

    /** Runs one command for each line, and requires that its result begins with the text after the bar. */
    private static void play(String lines) {
        lines.lines()
                .map(line -> line.split(" *\\| ", 2))
                .forEach(step -> assertThat(run(step[0])).as(step[0]).startsWith(step[1]));
    }

    @Test
    void keysOfALockTable_areLockedInspectedAndReleased() {
        assertThat(run("lock k/table --lock-key a", "--", "sh", "-c", "test $HOLDFAST_LOCK_KEY = a"))
                .isEqualTo("0");
        assertThat(run("lock k/table --lock-key a --lease 50ms", "--", "sleep", "60"))
                .startsWith("76 ")
                .contains("k/table[a]");
        assertThat(client.locks("k/table").get("b").tryLock()).isTrue();
        assertThat(run("inspect k/table --lock-key b")).contains("lock table 'k/table'", "key 'b'", "held yes");
        play("""
                release k/table --force         | 1 holdfast: 'k/table' has the kind lock_table, but this command needs --lock-key
                release k/table --lock-key b --force | 0 'k/table[b]' was released
                release k/table --lock-key b --force | 0 'k/table[b]' was free
                """);
    }

    @Test
    void watch_printsOneLineForEachChange_whateverItsText() {
        Map<String, Object> dict = client.dict("w/map");
        long name = client.baseline("w/map").revision();
        long names = client.baselineUnder("w/").revision();
        dict.put("a\n1 put", "x\u2028\u001b");
        dict.put("b", 2L);

        assertThat(run("watch w/map --count 2 --after " + name).lines().skip(1))
                .map(line -> line.replaceFirst("^\\d+ ", ""))
                .containsExactly(
                        "put \"w/map\" key=\"a\\n1 put\" value=\"x\\u2028\\u001B\"", "put \"w/map\" key=\"b\" value=2");
        assertThat(run("watch w/map --prefix b --count 1 -o json --after " + name))
                .contains("\"more\":false,\"type\":\"put\"", "\"key\":\"b\",\"value\":2}")
                .doesNotContain("1 put");
        assertThat(run("watch w/ --names --count 1 --after " + names)).contains("put \"w/map\"");
        play("""
                watch w/map --changes --timeout 0s | 75
                watch w/map --after-position 7 | 2 holdfast: --after-position:
                watch w/map --after-position 7@a --after 7 | 2 holdfast: --after and --after-position
                watch w/map --connect-timeout 0s | 2 holdfast: --connect-timeout must be positive
                watch w/map --after 0              | 1 holdfast: The cluster has the changes
                watch w/map --names --prefix a     | 2
                """);
    }

    @Test
    void sharedData_isWrittenReadAndDeleted() {
        play("""
                set d/count -7            | 0
                get d/count               | 0 -7
                set d/count many          | 1 holdfast: 'many' is not a whole number
                set d/map a @text         | 0
                set d/map b [1,true] --json | 0
                set d/map c [ --json      | 1 holdfast: '[' is not JSON
                get d/map a               | 0 @text
                get d/map a -o json       | 0 "@text"
                get d/map                 | 0 {"a":"@text","b":[1,true]}
                ls d/m -o json            | 0 {"name":"d/map",
                delete d/map a            | 0
                delete d/map a            | 1 holdfast: 'd/map' has no key 'a'
                get d/map a               | 1 holdfast: 'd/map' has no key 'a'
                delete d/map              | 0
                get d/map                 | 1 holdfast: No object has the name 'd/map'
                """);
    }

    @Test
    void sortedDicts_registrations_andDelayedItems() {
        play("""
                set s/routes b/10 x --sorted | 0
                set s/routes b/1 y           | 0
                set s/routes a z             | 0
                get s/routes --prefix b/     | 0 {"b/1":"y","b/10":"x"}
                get s/routes a --prefix b/   | 2
                delete s/routes b/10         | 0
                set s/plain a z              | 0
                set s/plain a z --sorted     | 1
                get s/plain --prefix a       | 1
                """);
        assertThat(run("register s/routes web here", "--", "sh", "-c", "exit 7"))
                .isEqualTo("7");
        assertThat(run("get s/routes")).isEqualTo("0 {\"a\":\"z\",\"b/1\":\"y\"}");

        client.queue("s/jobs", String.class, QueueOptions.DEFAULT.maxsize(1));
        String ticket = run("queue put s/jobs x --delay 1h").substring("0 ".length());
        assertThat(run("inspect s/jobs")).contains("delayed: 1");
        assertThat(run("queue put s/jobs y --delay 1h --timeout 0s")).startsWith("75");
        assertThat(run("queue cancel s/jobs " + ticket)).isEqualTo("0");
        assertThat(run("queue cancel s/jobs " + ticket)).startsWith("1 ");
    }

    @Test
    void txn_runsOneBranch_wholeOrNotAtAll() {
        client.sortedDict("x/seats");
        client.value("x/sold", Typecode.INT8, 0L);
        client.value("x/price", Typecode.FLOAT64, 1.5);
        client.queue("x/mail", String.class, QueueOptions.DEFAULT.maxsize(1));
        play("""
                txn if x/seats if absent then set x/seats if else then add x/sold 1 then put x/mail a | 0
                txn if x/seats if absent then add x/sold 1 else get x/seats if       | 4 "else"
                txn then add x/sold 1 then put x/mail b                              | 75 holdfast: Step 2
                txn then delete x/seats if then add x/sold 300                       | 1 holdfast:
                txn if x/sold eq 1 if x/mail ge 1 if x/seats if present then get x/mail | 0 1
                txn if x/sold le 1 if x/sold ne 2 if x/price gt 1.25 then get x/price   | 0 1.5
                txn if x/sold lt 1                                                   | 4
                txn if x/sold gt 1                                                   | 4
                txn if x/seats if lt 5 --json                                        | 1 holdfast: Condition 1
                txn then set x/seats n 4 then set x/sold -7 --json                   | 0
                txn if x/seats n lt 5 then delete x/seats n then get x/seats n --json | 0 null
                txn then add x/sold 1 then put x/seats a   | 1 holdfast: 'x/seats' has the kind dict
                txn then add x/sold 1 then put x/none a    | 1 holdfast: No object has the name
                txn then add x/sold 1 then set x/seats a   | 2 holdfast: the last clause is incomplete; add a VALUE
                txn then add x/sold 1 add x/sold 1         | 2 holdfast: 'add' is not one of if, then, else
                """);
        assertThat(run("txn then get x/sold then get x/seats if -o json"))
                .startsWith("0 {\"succeeded\":true,")
                .endsWith("\"values\":[-7,\"else\"]}");
    }

    @Test
    void existingObjects_keepTheirKindsAndParameters() {
        client.value("k/byte", Typecode.INT8, 1L);
        client.array("k/array", Typecode.FLOAT64, List.of(1.0, 2.0));
        client.list("k/list").add(client.list("k/list"));
        client.namespace("k/names");
        client.latch("k/latch", 2).countDown();
        client.barrier("k/barrier", 1);
        client.lock("k/lock").condition("k/condition");
        play("""
                set k/byte 300             | 1 holdfast:
                get k/byte                 | 0 1
                set k/array 1 2.5          | 0
                get k/array                | 0 [1.0,2.5]
                get k/list                 | 0 [{"object":
                delete k/list 0            | 0
                set k/names colour red     | 0
                get k/names                | 0 {"colour":"red"}
                queue size k/list          | 1 holdfast: 'k/list' has the kind list, but this command needs a queue
                get k/latch                | 0 1
                get k/barrier              | 1 holdfast: 'k/barrier' has the kind barrier, but this command needs shared
                watch k/barrier            | 1 holdfast: 'k/barrier' has the kind barrier, but this command needs an event
                watch k/condition          | 1 holdfast: 'k/condition' has the kind condition, but this command needs an
                watch k/list               | 1 holdfast: 'k/list' has the kind list, but this command needs an event
                watch k/latch --timeout 0s | 75
                watch k/event --timeout 0s | 75
                set k/event true           | 0
                watch k/event              | 0
                """);
        assertThat(List.of(run("set k/byte 300"), run("get k/list 5"), run("get k/names size")))
                .allSatisfy(
                        result -> assertThat(result).startsWith("1 holdfast:").hasLineCount(1));
    }

    @Test
    void unknownKind_showsItsFields() {
        client.latch("fields", 2).countDown();

        assertThat(Json.write(GetCommand.fields(client.inspect("fields"))))
                .isEqualTo("{\"initialCount\":2,\"count\":1}");
    }

    @Test
    void queue_keepsItsBound() {
        client.queue("q", String.class, QueueOptions.DEFAULT.maxsize(1));
        play("""
                queue put q first               | 0
                queue put q second --timeout 0s | 75 holdfast: 'q' is full
                queue peek q                    | 0 first
                queue size q                    | 0 1
                queue get q                     | 0 first
                queue get q --timeout 0s        | 75 holdfast: 'q' is empty
                watch q                         | 0
                """);
    }

    @Test
    void lock_passesItsToken_returnsTheExitCode_andIsReleased() throws Exception {
        Path token = folder.resolve("token");
        assertThat(run("lock job", "--", "sh", "-c", "printf $HOLDFAST_LOCK_TOKEN > " + token + "; exit 9"))
                .isEqualTo("9");
        assertThat(run("lock job", "--", "no-such-program")).startsWith("127 ");

        try (LockHandle held = client.lock("job").tryAcquire(Duration.ZERO)) {
            assertThat(Long.parseLong(Files.readString(token))).isPositive().isLessThan(held.token());
            assertThat(run("lock job --timeout 0s", "--", "rm", token.toString()))
                    .startsWith("75 ");
            assertThat(token).exists();
        }
    }

    @Test
    void lock_holdsEitherModeOfAReadWriteLock_whichAnOperatorCanRelease() throws Exception {
        assertThat(run("lock pages --read", "--", "sh", "-c", "exit 9")).isEqualTo("9");
        client.readWriteLock("pages").readLock().lock();
        assertThat(run("lock pages --read --timeout 0s", "--", "sh", "-c", "exit 9"))
                .isEqualTo("9");
        assertThat(run("lock pages --write --timeout 0s", "--", "true")).startsWith("75 ");
        assertThat(run("lock pages --read --write", "--", "true")).contains("only one of");
        assertThat(run("release pages --force")).contains("was released");
        assertThat(run("lock pages --timeout 0s", "--", "sh", "-c", "exit 9")).isEqualTo("9");
    }

    @Test
    void wrongUsage_createsNoObject() {
        assertThat(run("lock unused/a --lock-key=", "--", "true"))
                .startsWith("2 ")
                .contains("--lock-key has 0 bytes");
        assertThat(run("lock unused/b --lease 0s", "--", "true"))
                .startsWith("2 ")
                .contains("--lease must");
        assertThat(run("lock unused/c --lock-key k --read", "--", "true"))
                .startsWith("2 ")
                .contains("and --lock-key");
        assertThat(run("throttle unused/d")).startsWith("2 ").contains("--rate creates it");
        assertThat(run("throttle unused/e --rate 2 --permits 3"))
                .startsWith("2 ")
                .contains("which is 2");
        assertThat(run("throttle unused/f --rate 0")).startsWith("2 ").contains("must be positive");
        assertThat(client.objects("unused/")).isEmpty();
    }

    @Test
    void throttle_takesPermitsFromTheBucketOfItsKey() {
        play("""
                throttle calls --rate 1 --per 1h --burst 3 --permits 2 | 0 ok
                throttle calls --permits 2 --timeout 1m                | 75
                throttle calls --timeout 0s                            | 0 ok
                throttle calls --timeout 0s                            | 75
                throttle calls --bucket other --permits 3              | 0 ok
                throttle calls --burst 9                               | 2
                throttle calls --rate 9                                | 1
                throttle calls --set                                   | 2
                throttle calls --set --rate 9 --bucket other           | 2
                throttle calls --set --rate 900                        | 0 ok
                throttle calls --rate 1 --permits 9 --timeout 1m       | 0
                """);
    }

    @Test
    void redrive_movesDeadLettersBack() throws Exception {
        var queue = client.queue("r/jobs", String.class, QueueOptions.DEFAULT.maxDeliveries(1, client.queue("r/dead")));
        queue.put("first");
        queue.receive().nack();
        client.queue("r/dead").putAll(Collections.nCopies(600, "more"));

        play("""
                queue redrive r/dead         | 1 holdfast: 'r/dead' has no dead-letter queue
                queue redrive r/jobs --max 0 | 2
                queue redrive r/jobs --max 2 | 0 2
                queue redrive r/jobs         | 0 599
                queue size r/dead            | 0 0
                """);
        assertThat(queue.receive().value()).isEqualTo("first");
    }

    @Test
    void elect_runsTheCommandUntilItIsDeposed_andTheLeaderIsShown() throws Exception {
        assertThat(run("elect chair", "--", "sh", "-c", "test $HOLDFAST_LOCK_TOKEN -gt 0 && exit 9"))
                .isEqualTo("9");
        Leadership<String> first = client.election("chair").campaign("first");
        assertThat(run("elect chair --timeout 0s", "--", "true")).startsWith("75 ");
        CompletableFuture<String> second =
                CompletableFuture.supplyAsync(() -> run("elect chair --value second", "--", "sleep", "100"));
        first.resign();
        while (client.election("chair").leader() == null) {
            assertThat(second).isNotDone();
        }

        play("""
                get chair                | 0 second
                release chair --force    | 0 'chair' has lost its leader
                get chair                | 1 holdfast: 'chair' has no leader
                """);
        assertThat(second.get()).startsWith("76 ");
    }

    @Test
    void ttl_isSetShownAndRemoved() {
        play("""
                ttl t/job 1h             | 1 holdfast: No object has the name
                set t/job a b            | 0
                ttl t/job                | 0 none
                ttl t/job 0s             | 1 holdfast: The time to live is not positive
                ttl t/job 1h --remove    | 2
                ttl t/job 1h             | 0
                """);
        assertThat(run("inspect t/job")).contains("time to live: ");
        assertThat(run("ttl t/job -o json")).contains("ttl_millis");
        play("ttl t/job --remove | 0 none");
        assertThat(client.ttl("t/job")).isNull();
    }

    @Test
    void sigterm_stopsTheCommand_andReleasesEvenALockWithoutAnOwner() throws Exception {
        SharedLock lock = client.lock("signalled", LockOptions.DEFAULT.ownedByNobody());
        Process holder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.holdfast.cli.Main",
                        "lock",
                        "signalled",
                        "--endpoints",
                        holdfast.cluster().connectString(),
                        "--",
                        "sh",
                        "-c",
                        "echo $$; exec sleep 100")
                .start();
        long child = Long.parseLong(holder.inputReader().readLine());

        holder.toHandle().destroy();

        assertThat(holder.waitFor()).isEqualTo(143);
        assertThat(ProcessHandle.of(child)).isEmpty();
        assertThat(lock.isLocked()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostLock_killsACommandThatIgnoresSigterm(boolean endsSession) throws Exception {
        Path pid = Files.createFile(folder.resolve("pid"));
        CompletableFuture<String> result = CompletableFuture.supplyAsync(() -> run(
                "lock lost --kill-after 100ms", "--", "sh", "-c", "trap '' TERM; printf $$ > " + pid + "; sleep 100"));
        while (Files.size(pid) == 0) {
            assertThat(result).isNotDone();
            Thread.sleep(10);
        }
        long session = client.lock("lost").inspect().holder().session();
        assertThat(run("sessions list")).containsPattern(session + " +- +holdfast lock ");
        assertThat(run("release lost")).startsWith("2 ");

        assertThat(run(endsSession ? "sessions end " + session : "release lost --force"))
                .startsWith("0 ");

        assertThat(result.get(60, TimeUnit.SECONDS)).startsWith("76 ");
        assertThat(ProcessHandle.of(Long.parseLong(Files.readString(pid)))).isEmpty();
        assertThat(run("sessions end " + session)).startsWith("1 holdfast: there is no session");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status",
                "member list",
                "sessions list",
                "hash",
                "gc",
                "snapshot n1",
                "leader transfer n1",
                "inspect json"
            })
    void administration_printsOneJsonValue(String command) {
        client.event("json");
        String result = run(command + " -o json");
        assertThat(result).startsWith("0 ");
        assertThat(ValueReader.parse(result.substring(2))).isInstanceOfAny(Map.class, List.class);
    }

    @Test
    void valueOfAnyType_isReadAndWritten() {
        client.value("any", Typecode.ANY, null);
        play("""
                get any                 | 0 null
                set any [1,true] --json | 0
                get any                 | 0 [1,true]
                set any text            | 0
                get any                 | 0 text
                """);
    }
}
