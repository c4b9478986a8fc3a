// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.cli.HoldfastCommand;
import io.holdfast.client.HoldfastClient;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QuotaRoom;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests dump and load for a user that may read, write and create below one prefix. */
@Timeout(180)
@Tag("slow")
class DumpRightsTest {
    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(1).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    @TempDir
    Path folder;

    private final StringWriter errors = new StringWriter();

    private String run(String line, int expectedCode) {
        StringWriter out = new StringWriter();
        int code = HoldfastCommand.commandLine(line.split(" ", 2)[0])
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute((line + " -e " + holdfast.cluster().connectString()).split(" "));
        assertThat(code).as("%s: %s", line, errors).isEqualTo(expectedCode);
        return out.toString();
    }

    @Test
    void user_loadsItsOwnDump() throws IOException {
        HoldfastClient before = holdfast.connect();
        before.withTtl(Duration.ofHours(1)).dict("ann/old/d").putAll(Map.of("own", 1, "foreign", before.list("bob")));
        before.list("news");
        before.list("inbox").add("secret");
        Stream.of(
                        "role add ann",
                        "grant add ann read,write,create --prefix ann/",
                        "grant add ann write --prefix inbox",
                        "user add ann --role ann",
                        "user add root --certificate CN=root")
                .forEach(line -> run(line, 0));
        Path token = Files.writeString(folder.resolve("token"), run("token add ann --ttl 1h", 0));
        String asAnn = " --token-file " + token;
        Path root = Files.writeString(folder.resolve("root"), run("token add root --ttl 1h", 0));
        before.close();
        run("auth enable", 0);

        String dump = run("dump" + asAnn, 0).replace("/old/", "/new/");
        assertThat(dump).doesNotContain("secret", "inbox", "bob");
        assertThat(errors.toString()).contains("left out 'inbox'", "an empty object takes its place");

        Path file = Files.writeString(folder.resolve("dump"), dump + dump.replace("ann/", "inbox/"));
        run("load " + file + asAnn, 1);
        assertThat(errors.toString()).contains("'inbox/new/d'", "Nothing was loaded");

        run("grant add ann read --prefix news --token-file " + root, 0);
        Files.writeString(file, dump + "{\"object\":\"news\",\"parameters\":{\"list\":{}}}\n{\"value\":1}\n");
        for (String option : List.of(" --merge", " --replace")) {
            errors.getBuffer().setLength(0);
            run("load " + file + option + asAnn, 1);
            assertThat(errors.toString()).contains("lacks the right 'write'", "Nothing was loaded");
        }

        run("grant add ann read,create --prefix fixed/ --token-file " + root, 0);
        String fixed = """
                {"object":"fixed/array","parameters":{"array":{"typecode":"b","length":"2"}}}
                {"index":0,"cells":[0,7]}
                {"object":"fixed/value","parameters":{"value":{"typecode":"O"}}}
                {"value":["x"]}
                {"object":"fixed/without","parameters":{"list":{}}}
                """;
        errors.getBuffer().setLength(0);
        run("load " + Files.writeString(file, fixed + "{\"value\":1}") + asAnn, 1);
        assertThat(errors.toString()).contains("lacks the right 'write' to 'fixed/without'", "Nothing was loaded");
        run("load " + Files.writeString(file, fixed) + asAnn, 0);
        assertThat(run("dump fixed/" + asAnn, 0)).contains(fixed);

        run("load " + Files.writeString(file, dump) + asAnn, 0);
        run("load --replace " + file + asAnn, 0);
        HoldfastClient ann = holdfast.cluster().connect(builder -> builder.tokenFile(token));
        assertThat(ann.dict("ann/new/d").get("own")).isEqualTo(1L);
        assertThat(ann.ttl("ann/new/d")).isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
        run("quota set a --objects 99 --token-file " + root, 0);
        run("quota set ann/ --objects 99 --token-file " + root, 0);
        Query.Builder query = Query.newBuilder();
        query.getNamesBuilder().setPrefix("ann/x").setLimit(1).setAllowance(true);
        assertThat(new RawSession(ann).ask(query).getNames().getAllowance().getQuotasList())
                .extracting(QuotaRoom::getPrefix)
                .containsExactly("ann/");

        run("grant add ann read,write,create --prefix wide/ --token-file " + root, 0);
        run("quota set ann/ --objects 10 --token-file " + root, 0);
        StringBuilder nested = new StringBuilder("{\"object\":\"wide/l\",\"parameters\":{\"list\":{}}}\n");
        for (int label = 0; label < 20; label++) {
            nested.append("""
                    {"declare":"~%d","parameters":{"list":{}}}
                    {"value":{"$object":"~%d"}}
                    """.formatted(label, label));
        }
        nested.append("""
                {"object":"wide/m","parameters":{"list":{}},"attachment":{"$object":"~19"}}
                """);
        run("load " + Files.writeString(file, nested) + asAnn, 0);
        assertThat(ann.list("wide/l").size()).isEqualTo(20);
        run("auth disable --token-file " + root, 0); // the extension compares the states without credentials
    }
}
