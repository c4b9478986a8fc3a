// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableList;
import io.holdfast.server.api.Http.Answer;
import io.holdfast.server.api.Http.Caller;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the API on one node without authentication. */
@Timeout(120)
class HttpApiTest {
    private static LocalCluster cluster;
    private static Caller api;

    @BeforeAll
    static void start(@TempDir Path folder) {
        cluster = new LocalCluster(Configs.of("http", folder, 1).electionMin(Duration.ofSeconds(5)))
                .startAll()
                .awaitReady();
        api = new Caller(cluster.configs().member("n1").http());
    }

    @AfterAll
    static void stop() {
        cluster.close();
        assertThat(cluster.fatalErrors()).isEmpty();
    }

    @Test
    void commonJobs_needOneRequest() throws IOException {
        String written = api.post("dict/put", "{'name':'d','create':{},'key':'k','value':{'é':[1,null]}}")
                .get("revision");
        Answer read = api.post("dict/get", "{'name':'d','key':'k'}");
        assertThat(read.get("entry_revision")).isEqualTo(written);
        assertThat(read.json().get("value")).hasToString("{\"é\":[1,null]}");
        assertThat(api.post("dict/get", "{'name':'d','key':1}").json().has("value"))
                .isFalse();
        api.post("queue/put", "{'name':'q','create':{},'values':['job']}").ok();
        assertThat(api.post("queue/get", "{'name':'q'}").get("items/0/value")).isEqualTo("job");
        assertThat(api.post("queue/get", "{'name':'q'}").error()).isEqualTo("409 TIMED_OUT");
        String reserve = "{'name':'r','create':{'permits':1,'period':'1h'}}";
        assertThat(api.post("rate-limiter/reserve", reserve).get("reserved")).isEqualTo("true");
        assertThat(api.post("rate-limiter/reserve", reserve).get("reserved")).isEqualTo("false");
    }

    @Test
    void key_takesEffectOnce_alsoAfterADeletion() throws IOException {
        String add = "{'name':'counter','create':{},'delta':1}";
        Answer first = api.key("add").post("value/add-and-get", add);
        assertThat(api.post("value/add-and-get", add).get("value")).isEqualTo("2");
        api.post("objects/delete", "{'name':'counter'}").ok();
        assertThat(api.key("add").post("value/add-and-get", add)).isEqualTo(first);
        assertThat(api.key("add").post("value/get-and-add", add).error()).isEqualTo("422 KEY_REUSED Idempotency-Key");
        assertThat(api.post("value/get", "{'name':'counter'}").error()).isEqualTo("404 NO_SUCH_OBJECT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "rlock", "lock-table", "read-write-lock"})
    void twoTasks_neverShareAHold(String kind) throws IOException {
        String body =
                "{'name':'" + kind + "','create':{},'lease':'1h'" + (kind.contains("table") ? ",'key':'k'}" : "}");
        Answer first = api.key(kind).post(kind + "/acquire", body);
        assertThat(api.key(kind).post(kind + "/acquire", body)).isEqualTo(first);
        assertThat(api.post(kind + "/acquire", body).error()).isEqualTo("409 TIMED_OUT");
        String guarded = "{'name':'guarded','create':{},'guards':['" + first.get("hold") + "']}";
        api.post("event/set", guarded).ok();
        api.post("lock/extend", "{'lease':'50ms','hold':'" + first.get("hold") + "'}")
                .ok();
        Answer second = api.post(kind + "/acquire", body.replace("'lease'", "'timeout':'20s','lease'"));
        assertThat(api.post("event/set", guarded).error()).isEqualTo("409 STALE_TOKEN");
        assertThat(api.release(first).status()).isEqualTo(409);
        api.release(second).ok();
        assertThat(api.release(second).error()).isEqualTo("409 NOT_HELD");
    }

    @Test
    void holds_ofReadersOwnersConditionsAndLeaders() throws IOException {
        Caller own = api.inSession("1m");
        own.release(own.post("read-write-lock/acquire", "{'name':'rw','create':{},'shared':true}"))
                .ok();
        String again = "{'name':'re','create':{},'owner':'me'}";
        own.post("rlock/acquire", again).ok();
        Answer held = own.post("rlock/acquire", again);
        assertThat(held.get("hold_count")).isEqualTo("2");
        own.release(own.post(
                        "condition/wait",
                        "{'name':'c','create':{'lock':'%s'},'hold':'%s','timeout':'1ms'}"
                                .formatted(held.get("lock"), held.get("hold"))))
                .ok();
        String term = own.post("election/campaign", "{'name':'e','create':{},'value':'me'}")
                .get("hold");
        assertThat(own.post("election/resign", "{'hold':'" + term + "'}").get("decided"))
                .isEqualTo("true");
    }

    @Test
    void wait_keepsItsPosition_unlessItHasNoKey() throws IOException {
        Caller holder = api.inSession("1m");
        holder.post("lock/acquire", "{'name':'w','create':{}}").ok();
        String wait = "{'name':'w','lease':'1h','timeout':'1h'}";
        assertThat(api.key("first")
                        .with("Prefer: wait=1")
                        .post("lock/acquire", wait)
                        .status())
                .isEqualTo(202);
        Http gone = api.begin("lock/acquire", "{'name':'w','lease':'1h','timeout':'20s'}");
        try (Http second = api.key("second").begin("lock/acquire", wait);
                Http first = api.key("first").begin("lock/acquire", wait)) {
            api.awaitWaiters("w", 3);
            gone.close();
            api.awaitWaiters("w", 2);
            holder.post("sessions/keep-alive", "").ok();
            holder.post("sessions/close", "").ok();
            first.answer().ok();
            assertThat(api.post("requests/cancel", "{'key':'second'}").get("decided"))
                    .isEqualTo("true");
            assertThat(second.answer().error()).isEqualTo("409 CANCELLED");
        }
        holder.post("sessions/close", "").ok();
        assertThat(holder.post("sessions/keep-alive", "").error()).isEqualTo("410 SESSION_ENDED");
    }

    @Test
    void conditionWithoutATimeout_stillWaitsForItsLock() throws IOException {
        Caller own = api.inSession("1m");
        Answer held = own.post("lock/acquire", "{'name':'yield','create':{}}");
        String wait = "{'name':'turn','create':{'lock':'%s'},'hold':'%s','timeout':'0s'}"
                .formatted(held.get("lock"), held.get("hold"));
        try (Http next = api.begin("lock/acquire", "{'name':'yield','lease':'1h','timeout':'20s'}")) {
            api.awaitWaiters("yield", 1);
            Caller impatient = own.key("yield").with("Prefer: wait=1");
            assertThat(impatient.post("condition/wait", wait).status()).isEqualTo(202);
            api.release(next.answer()).ok();
            own.release(own.key("yield").post("condition/wait", wait)).ok();
        }
    }

    @Test
    void releaseWithAWrongName_doesNotReportTheEndOfItsHold() throws IOException {
        Answer held = api.post("lock/acquire", "{'name':'named','create':{},'lease':'1h'}");
        assertThat(api.post("lock/release", "{'name':'typo','hold':'" + held.get("hold") + "'}")
                        .error())
                .isEqualTo("404 NO_SUCH_OBJECT");
        api.release(held).ok();
    }

    @Test
    void transaction_usesNames() throws IOException {
        api.post("dict/put", "{'name':'t','create':{},'key':'k','value':1}").ok();
        api.post("objects/open", "{'name':'tl','parameters':{'rlock':{}}}").ok();
        String get = "{'op':'dict/get','name':'t','key':'k'}";
        String body = "{'conditions':[{'query':" + get + ",'operand':1}],'otherwise':[" + get + "],'then':["
                + "{'op':'dict/put','name':'t','key':'k','value':2},{'op':'rlock/acquire','name':'tl','lease':'1h'}]}";
        api.post("lock/release", "{'hold':'" + api.post("transaction", body).get("results/1/hold") + "'}")
                .ok();
        assertThat(api.post("transaction", body).get("results/0/value")).isEqualTo("2");
    }

    @Test
    void watch_sendsWholeBatches_andResumes() throws IOException {
        String large = "x".repeat(300_000);
        String id;
        try (Http watch = api.watch("prefix=seen/")) {
            api.post("dict/put", "{'name':'seen/d','create':{},'key':'a','value':'" + large + "'}")
                    .ok();
            Map<String, String> event = watch.event();
            assertThat(event.get("data")).contains("created", large);
            id = event.get("id");
        }
        api.post("dict/remove", "{'name':'seen/d','key':'a'}").ok();
        try (Http watch = api.with("Last-Event-ID: " + id).watch("prefix=seen/&after=0")) {
            assertThat(watch.event().get("data")).contains("removed");
        }
        assertThat(api.get("/v1/watch?prefix=seen/&after=0").error()).isEqualTo("410 COMPACTED");
        assertThat(api.with("Last-Event-ID: x" + id)
                        .get("/v1/watch?prefix=seen/")
                        .error())
                .isEqualTo("410 COMPACTED");
        for (String wrong : List.of("", "name=", "name=a&after=-1", "name=%zz", "name=a&prefix=a", "name=a&since=1")) {
            assertThat(api.get("/v1/watch?" + wrong).error()).startsWith("400");
        }
    }

    @Test
    void otherSites_areRefused() throws IOException {
        for (String header : List.of(
                "Host: rebound.example",
                "Host: 127.0.0.1.example:1",
                "Origin: http://other.example",
                "Origin: null",
                "Origin: http://127.0.0.1:1",
                "Sec-Fetch-Site: cross-site")) {
            assertThat(api.with(header).post("objects/names", "").error()).isEqualTo("403 FORBIDDEN");
            assertThat(api.with(header).get("/v1/watch?name=a").error()).isEqualTo("403 FORBIDDEN");
        }
        assertThat(api.with("Content-Type: text/plain")
                        .post("objects/names", "")
                        .status())
                .isEqualTo(415);
        api.with("Origin: http://" + api.node()).post("objects/names", "").ok();
    }

    @Test
    void wrongRequests_getJson() throws IOException {
        assertThat(api.post("dict/nothing", "{}").error()).isEqualTo("404 NO_SUCH_ROUTE");
        assertThat(api.get("/v1/dict/get").headers()).containsEntry("Allow", "POST");
        assertThat(api.with("Content-Length: 5000000").post("dict/put", "").error())
                .isEqualTo("413 TOO_LARGE http-body-bytes");
        assertThat(api.post("value/set", "{'name':'v','value':'" + "x".repeat(3 << 20) + "'}")
                        .error())
                .isEqualTo("413 TOO_LARGE frame-bytes");
        assertThat(api.with("Long: " + "x".repeat(9_000)).post("dict/put", "").status())
                .isEqualTo(431);
        assertThat(api.with("Holdfast-Session: ").post("objects/names", "").error())
                .endsWith("Holdfast-Session");
        assertThat(api.key("").post("event/set", "{'name':'v'}").error()).endsWith("Idempotency-Key");
        assertThat(api.post("event/wait", "{'name':'v','timeout':'1m'}").error())
                .endsWith("Idempotency-Key");
        String guessed = "Holdfast-Session: " + api.post("sessions/open", "").get("id") + "." + "0".repeat(32);
        assertThat(api.with(guessed).post("sessions/close", "").error()).isEqualTo("410 SESSION_ENDED");
    }

    @Test
    void connection_servesPipelinedAndChunkedRequests_inOrder() throws IOException {
        String chunked =
                "POST /v1/event/is-set HTTP/1.1\r\nHost: " + api.node() + "\r\nContent-Type: application/json\r\n"
                        + "Expect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n"
                        + "1\r\n{\r\nb\r\n\"name\":\"p\"}\r\n0\r\n\r\n";
        try (Http http = api.send(api.request("POST /v1/event/set", "{'name':'p','create':{}}")
                + api.request("POST /v1/event/set", "{")
                + chunked
                + api.request("GET /health/live", ""))) {
            http.answer().ok();
            assertThat(http.answer().error()).isEqualTo("400 INVALID_ARGUMENT body");
            assertThat(http.answer().status()).isEqualTo(100);
            assertThat(http.answer().get("set")).isEqualTo("true");
            http.answer().ok();
        }
    }

    @Test
    void examplesOfTheDocument_areAccepted_andItDescribesTheirAnswers() throws IOException {
        JsonNode document = api.get("/v1/openapi.json").json();
        assertThat(document.at("/paths/~1v1~1dict~1put/post/description").asText())
                .startsWith("Writes a value.");
        Caller own = api.inSession("5m");
        List<String> malformed = new ArrayList<>();
        for (String path : Route.ALL.keySet()) {
            JsonNode post = document.get("paths").get("/v1/" + path).get("post");
            String example =
                    post.at("/requestBody/content/application~1json/example").toString();
            Answer answer = own.post(path, example.replace("\"timeout\":\"1s\"", "'timeout':'0s'"));
            if (answer.status() == 200) {
                String schema = post.at("/responses/200/content/application~1json/schema/$ref")
                        .asText()
                        .substring(1);
                assertThat(document.at(schema + "/properties").fieldNames())
                        .toIterable()
                        .as(path)
                        .containsAll(ImmutableList.copyOf(answer.json().fieldNames()));
            } else if (answer.status() >= 500 || answer.json().has("field")) {
                malformed.add(path + " " + answer.json());
            }
        }
        assertThat(malformed).isEmpty();
    }
}
