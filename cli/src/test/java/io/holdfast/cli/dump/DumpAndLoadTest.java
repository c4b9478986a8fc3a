// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.cli.HoldfastCommand;
import io.holdfast.cli.common.Json;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class DumpAndLoadTest {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(1).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    private final HoldfastClient client = holdfast.connect();

    @TempDir
    Path folder;

    private record Result(int code, String out, String errors) {}

    private static Result run(String line) {
        StringWriter out = new StringWriter();
        StringWriter errors = new StringWriter();
        int code = HoldfastCommand.commandLine(line.split(" ", 2)[0])
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute((line + " -e " + holdfast.cluster().connectString()).split(" "));
        return new Result(code, out.toString(), errors.toString());
    }

    private Result load(String text, String options) throws IOException {
        return run("load " + Files.writeString(folder.resolve("dump"), text) + options);
    }

    /** Copies a prefix to the same one below "copy/", and returns the warnings. */
    private String copy(String prefix) throws IOException {
        Result dump = run("dump " + prefix);
        assertThat(dump.code()).as(dump.errors()).isZero();
        assertThat(load(dump.out().replace(prefix, "copy/" + prefix), "").errors())
                .isEmpty();
        return dump.errors();
    }

    @Test
    void eachKindAndType_returnsExactly_alsoFromPowerShell() throws IOException {
        InputStream before = System.in;
        try (InputStream sample = Objects.requireNonNull(getClass().getResourceAsStream("all.jsonl"))) {
            String text = new String(sample.readAllBytes(), UTF_8);
            System.setIn(new ByteArrayInputStream(("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE)));

            assertThat(run("load -")).isEqualTo(new Result(0, "containers loaded: 13\n", ""));
            assertThat(run("dump all/").out().replaceAll("~\\d+", "~")).isEqualTo(text);
        } finally {
            System.setIn(before);
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "UNRECOGNIZED")
    void storedValue_raisesTheUsage_returnsInADump_andNeedsExactlyItsQuota(Kind kind) throws IOException {
        var contents = Dump.contents(Inspection.newBuilder().setKind(kind).build(), new RawSession(client)::ask);
        if (contents.isEmpty()) {
            assertThat(kind.name())
                    .as("a kind without an adapter for dumps")
                    .matches("KIND_(UNSPECIFIED|R?LOCK|LOCK_TABLE|READ_WRITE_LOCK|CONDITION|ELECTION|SEMAPHORE"
                            + "|RATE_LIMITER|BARRIER|EVENT|LATCH)");
            return;
        }
        String name = kind.name().replace("KIND_", "").toLowerCase(Locale.ROOT);
        String parameters = Map.of("value", "'typecode':'O'", "array", "'typecode':'b','length':'1101'")
                .getOrDefault(name, "");
        String heading = "{'object':'%s/a','parameters':{'%s':{%s}}}\n"
                .formatted(kind, name, parameters)
                .replace('\'', '"');
        String line = switch (contents.get().shape) {
            case MAP -> "{\"key\":\"k\",\"value\":\"a text of more than 16 bytes\"}\n";
            case SET, SEQUENCE, SINGLE -> "{\"value\":\"a text of more than 16 bytes\"}\n";
            case CELLS -> "{\"index\":1100,\"cells\":[7]}\n";
        };
        assertThat(load(heading, "").errors()).isEmpty();
        long empty = usage(kind + "/");
        assertThat(load(heading + line, " --merge").errors()).isEmpty();
        long full = usage(kind + "/");
        assertThat(full).isGreaterThan(empty);
        String dump = run("dump " + kind + "/").out();
        assertThat(dump).contains(line);
        client.delete(kind + "/a");

        run("quota set " + kind + "/ --bytes " + (full - 1) + "B");
        assertThat(load(dump, "").errors()).contains("bytes by at least 1;", "Nothing was loaded");
        run("quota set " + kind + "/ --objects 1 --bytes " + full + "B");
        assertThat(load(dump, "").errors()).isEmpty();
        assertThat(load(dump, " --replace").errors()).isEmpty();
        assertThat(run("dump " + kind + "/").out()).isEqualTo(dump);
    }

    @Test
    void secondSection_ofADeclaredObject_seesTheFirst() throws IOException {
        String array = """
                {"declare":"second/a","parameters":{"array":{"typecode":"b","length":"2"}}}
                {"object":"second/a","parameters":{"array":{"typecode":"b","length":"2"}}}
                {"index":0,"cells":[1,2]}
                {"object":"second/a","parameters":{"array":{"typecode":"b","length":"2"}}}
                {"index":0,"cells":[0,0]}
                """;
        assertThat(load(array, " --merge").errors()).isEmpty();
        assertThat(run("get second/a 1").out()).isEqualTo("0\n");

        String list = """
                {"declare":"second/l","parameters":{"list":{}}}
                {"object":"second/l","parameters":{"list":{}}}
                {"value":1}
                """.repeat(2);
        assertThat(load(list + list.replace("second/l", "~1"), " --replace").errors())
                .isEmpty();
        assertThat(client.list("second/l").size()).isEqualTo(1);
    }

    @Test
    void quota_leavesOutObjectsThatAreStoredElsewhereFirst() throws IOException {
        run("quota set later/ --objects 1");
        String text = """
                {"declare":"~1","parameters":{"list":{}}}
                {"declare":"~2","parameters":{"list":{}}}
                {"object":"first/l","parameters":{"list":{}},"attachment":{"$object":"~2"}}
                {"value":{"$object":"~1"}}
                {"object":"later/l","parameters":{"list":{}}}
                {"value":[{"$object":"~1"},{"$object":"~2"}]}
                """;
        assertThat(load(text, "").errors()).isEmpty();
    }

    @Test
    void quota_ofAMergedQueue_isLeftToTheCluster() throws IOException {
        client.queue("drained/q");
        run("quota set drained/ --bytes 1KiB");
        String text = "{\"object\":\"drained/q\",\"parameters\":{\"queue\":{}}}\n" + "{\"value\":1}\n".repeat(99);
        assertThat(load(text, " --merge").errors()).contains("quota").doesNotContain("Nothing was loaded");
    }

    private static long usage(String prefix) {
        return Long.parseLong(run("usage -o json " + prefix).out().replaceFirst("(?s).*?\"bytes\":\"(\\d+).*", "$1"));
    }

    @Test
    void quota_countsNestedObjects_andRepeatedKeysOnce() throws IOException {
        String heading = "{\"object\":\"tight/d\",\"parameters\":{\"dict\":{}}}\n";
        String nested = heading + """
                {"declare":"~1","parameters":{"list":{}}}
                {"key":1,"value":{"$object":"~1"}}
                {"object":"~1","parameters":{"list":{}}}
                """;
        run("quota set tight/ --bytes 1KiB");
        assertThat(load(nested + "{\"value\":1}\n".repeat(20), "").errors()).contains("bytes", "Nothing was loaded");
        run("quota set tight/ --bytes 1KiB --objects 1");
        assertThat(load(nested, "").errors()).contains("objects by at least 1;", "Nothing was loaded");

        String repeated = heading + "{\"key\":1,\"value\":1}\n".repeat(99);
        assertThat(load(repeated, "").errors()).isEmpty();
        assertThat(load(repeated.repeat(9), " --merge").errors()).isEmpty();
        run("quota set tight/ --bytes 100B");
        assertThat(load(repeated, " --merge").errors()).isEmpty();
        assertThat(load(repeated, " --replace").errors()).contains("Nothing was loaded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"null", "true", "\"1\"", "{\"$tuple\":[{\"$bytes\":\"/w==\"}]}", "{\"$object\":\"exact/l\"}"})
    void exactValue_returnsAsItWasSet(String json) {
        client.list("exact/l").add(0);
        for (String place : List.of("exact/v", "exact/l 0", "exact/d 1", "exact/d \"1\"")) {
            assertThat(run("set --exact " + place + " " + json).code()).isZero();
            assertThat(run("get --exact " + place)).isEqualTo(new Result(0, json + "\n", ""));
        }
        assertThat(run("get --exact exact/d").out())
                .isEqualTo("{\"$map\":[{\"key\":1,\"value\":%s},{\"key\":\"1\",\"value\":%s}]}\n", json, json);
    }

    @Test
    void wrongExactValue_changesNothing() {
        assertThat(run("set --exact wrong k {\"$date\":1}").errors()).contains("is not a type");
        assertThat(run("set --exact wrong 1 2 --sorted").errors()).contains("must be a text");
        assertThat(client.objects("wrong")).isEmpty();
        client.list("whole").add(1);
        assertThat(run("set --exact whole 2").errors()).contains("add a KEY");
    }

    @Test
    void times_andWithheldItems_areKept() throws Exception {
        Duration time = Duration.ofMinutes(119);
        client.withTtl(time).dict("timed/d").put("a", 1, time);
        client.dict("timed/d").put("b", 2);
        client.dict("timed/d").register("bound", 3);
        client.queue("timed/q").putAll(List.of("delivered", "ready"));
        client.queue("timed/q").putDelayed("delayed", time);
        client.queue("timed/q").receive();
        client.lock("timed/lock");

        assertThat(copy("timed/")).contains("'timed/d' that end with a session: 1", "{lock=1}");

        assertThat(client.queue("copy/timed/q").toArray()).containsExactly("delivered", "ready");
        assertThat(run("dump copy/timed/").out().replace("\"", ""))
                .contains(
                        "{dict:{}},ttl:PT1H5",
                        "{key:a,value:1,ttl:PT1H5",
                        "{key:b,value:2}",
                        "{value:delayed,delay:PT1H5")
                .doesNotContain("bound");
    }

    @Test
    void positionInAnotherQueue_revealsNoItem() throws InterruptedException {
        RawSession requests = new RawSession(client);
        client.queue("own").putDelayed("own", Duration.ofHours(1));
        client.queue("other").putAll(List.of("first", "second"));
        client.queue("other").receive(2, Duration.ZERO);
        Query.Builder query = Query.newBuilder();
        QueuePage.Builder page = query.getQueueBuilder()
                .setObject(client.queue("other").id())
                .getPageBuilder()
                .setLimit(1)
                .setWithheld(ByteString.EMPTY);
        page.setWithheld(requests.ask(query).getQueue().getWithheld().getNext());

        assertThat(requests.ask(query).getQueue().getWithheld().getValuesList())
                .extracting(Value::getText)
                .containsExactly("second");
        query.getQueueBuilder().setObject(client.queue("own").id());
        assertThat(requests.ask(query).getQueue().getWithheld().getValuesList())
                .extracting(Value::getText)
                .containsExactly("own");
    }

    @Test
    void references_keepTheirStructure() throws IOException {
        SharedList<Object> inner = client.newList();
        inner.addAll(List.of(inner, client.dict("nest/d"), client.list("outside")));
        client.dict("nest/d").putAll(Map.of("a", inner, "b", inner, "c", client.newCondition(client.newLock())));

        assertThat(copy("nest/")).contains("'outside'", "condition=1");

        SharedList<?> copied = (SharedList<?>)
                Objects.requireNonNull(client.dict("copy/nest/d").get("a"));
        assertThat(copied.id()).isNotEqualTo(inner.id());
        assertThat(Stream.of(client.dict("copy/nest/d").get("b"), copied.get(0), copied.get(1), copied.get(2))
                        .map(object -> ((SharedObject) Objects.requireNonNull(object)).id()))
                .containsExactly(
                        copied.id(),
                        copied.id(),
                        client.dict("copy/nest/d").id(),
                        client.list("outside").id());
    }

    @Test
    void severalPages_showOneInstant() throws Exception {
        List<String> keys = IntStream.rangeClosed(0, ContentAdapter.PAGE)
                .mapToObj(number -> "k" + number)
                .toList();
        client.dict("many/d").putAll(keys.stream().collect(Collectors.toMap(key -> key, key -> key)));
        client.list("many/l").addAll(keys);
        client.set("many/s").addAll(keys);
        client.queue("many/q").putAll(keys);
        client.array("many/a", Typecode.INT64, Limits.PAGE_CELLS + 1).set(Limits.PAGE_CELLS, 7L);
        StringBuilder text = new StringBuilder();
        Dump dump =
                new Dump(client, "many/", line -> text.append(Json.write(line)).append('\n'), warning -> {});
        client.objects("many/").forEach(object -> client.delete(object.name()));
        dump.write();

        assertThat(load(text.toString(), "").errors()).isEmpty();
        assertThat(client.dict("many/d").size()).isEqualTo(keys.size());
        assertThat(List.of(
                        client.list("many/l").toArray(),
                        client.set("many/s").toArray(),
                        client.queue("many/q").toArray()))
                .allSatisfy(all -> assertThat(all).isEqualTo(keys.toArray()));
        assertThat(run("get many/a " + Limits.PAGE_CELLS).out()).isEqualTo("7\n");
    }

    @Test
    void existingContainer_needsMerge_andAFullQueueNamesItsLine() throws IOException {
        String text = """
                {"object":"twice","parameters":{"queue":{"maxsize":3}}}
                {"value":"a"}
                {"value":"b"}
                """;
        load(text, "");

        assertThat(load(text, "").errors()).contains("line 1: 'twice' exists", "Nothing was loaded");
        assertThat(load(text, " --merge").errors()).contains("line 3: the queue is full", "A part was loaded");
        assertThat(load(text + "{\"value\":1}\n".repeat(9), " --merge").errors())
                .contains("line 2: the queue is full");
        assertThat(run("queue size twice").out()).isEqualTo("3\n");
    }

    @Test
    void fullQueue_movesWithItsDelivery_andKeepsItsBound() throws Exception {
        QueueOptions bounded = QueueOptions.DEFAULT.maxsize(2);
        SharedQueue<String> queue = client.queue("full/q", String.class, bounded);
        queue.put("a");
        queue.receive();
        queue.putAll(List.of("b", "c"));

        copy("full/");

        SharedQueue<String> copied = client.queue("copy/full/q", String.class, bounded);
        assertThat(copied.offer("d")).isFalse();
        assertThat(copied.toArray()).containsExactly("a", "b", "c");
    }

    @Test
    void replace_givesTheStateOfTheDump_inTheOpenObjects() throws IOException {
        try (InputStream sample = Objects.requireNonNull(getClass().getResourceAsStream("all.jsonl"))) {
            String text = new String(sample.readAllBytes(), UTF_8).replace("all/", "again/");
            assertThat(load(text, " --replace").errors()).isEmpty();
            SharedList<Object> list = client.list("again/list");
            list.add("extra");
            client.dict("again/dict").put("extra", 1);
            client.set("again/set").add("extra");
            client.namespace("again/namespace").set("extra", 1);

            assertThat(load(text, " --replace").errors()).isEmpty();

            assertThat(run("dump again/").out().replaceAll("~\\d+", "~")).isEqualTo(text);
            assertThat(list.size()).isEqualTo(2);
        }
    }

    @Test
    void manyLines_shareCommands_andMergeOverLargeValues() throws IOException {
        SharedDict<Object, Object> dict = client.dict("batched");
        IntStream.range(0, 10).forEach(key -> dict.put(key, "x".repeat(1_000_000)));
        long before = client.transaction().commit().revision();
        String lines = IntStream.range(0, 5_000)
                .mapToObj("{\"key\":%d,\"value\":1}\n"::formatted)
                .collect(Collectors.joining());

        assertThat(load("{\"object\":\"batched\",\"parameters\":{\"dict\":{}}}\n" + lines, " --merge")
                        .errors())
                .isEmpty();

        assertThat(client.transaction().commit().revision() - before).isLessThan(500);
        assertThat(dict.keySet().toArray())
                .isEqualTo(LongStream.range(0, 5_000).boxed().toArray());
        assertThat(dict.get(0)).isEqualTo(1L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"key":1,"value":1}                | line 4: the dump is incomplete
            {"holdfast_dump":1}                | line 3: the dump is incomplete
            {"key":1,"val                      | is not JSON
            [                                  | Array; each line must be one JSON object
            {"key":1,"value":NaN}              | token 'NaN'. Nothing
            {"key":1}                          | the field 'value' is missing
            {"key":1,"value":1,"tll":"1s"}     | 3: 'tll' is not a field
            {"key":1,"value":1,"ttl":5}        | is not a positive duration
            {"key":1,"value":1e400}            | would become Infinity
            {"key":1,"value":"\\ud800"}        | whole characters
            {"key":1,"value":{"$object":"~1"}} | is not declared
            {"key":{"$real":"NaN"},"value":1}  | line 3: a key cannot be
            {"object":"bad","parameters":{"dict":{}}} | line 3: 'bad' exists
            {"object":"","parameters":{"dict":{}}}    | is not a name
            {"object":"x","parameters":{"array":{}}}  | is not a typecode
            {"object":"x","parameters":{"value":{"typecode":"z"}}} | line 3: 'z' is not a typecode
            {"object":"x","parameters":{"value":{"typecode":"b","initial":{"integer":"300"}}}} | does not fit
            {"object":"x","parameters":{"value":{"typecode":"O","initial":{}}}} | line 3: a value
            {"declare":"x","parameters":{"condition":{}}} | the field 'lock' is missing
            {"object":"x","parameters":{}}     | the parameters name no kind
            {"key":1,"value":{"$date":1}}      | is not a type
            """)
    void damagedFile_changesNothing(String line, String cause) throws IOException {
        Result result = load("{\"holdfast_dump\":1}\n{\"object\":\"bad\",\"parameters\":{\"dict\":{}}}\n" + line, "");

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.errors()).hasLineCount(1).contains(cause, "Nothing was loaded");
        assertThat(client.objects("bad")).isEmpty();
    }
}
