// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Request;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestReaderTest {
    private final RandomJson inputs = new RandomJson(Long.getLong("seed", 1));

    private static Message read(String path, String body, boolean hasSession) {
        return new RequestReader("", hasSession)
                .read(Route.ALL.get(path), RequestReader.parse(ByteString.copyFromUtf8(body)));
    }

    private static void refused(String path, String body, String fieldOrBound) {
        assertThatThrownBy(() -> read(path, body.replace('\'', '"'), false))
                .isInstanceOfSatisfying(
                        ApiError.class,
                        error -> assertThat(error.json)
                                .containsValue(fieldOrBound)
                                .containsEntry("effect", "none"));
    }

    @Test
    void anyValue_returnsAsItWasSent() throws IOException {
        for (int i = 0; i < 500; i++) {
            String value = Http.JSON.writeValueAsString(inputs.value(5, List.of("a", "", "é", "name")));
            Command command = (Command) read("value/set", "{\"name\":\"v\",\"value\":" + value + "}", false);
            assertThat(Http.JSON
                            .readTree(JsonForm.text(JsonForm.write(command)))
                            .at("/value/set/value"))
                    .isEqualTo(Http.JSON.readTree(value));
        }
    }

    @Test
    void anyBody_isRead_orRefusedWithItsField() {
        List<Route> routes = List.copyOf(Route.ALL.values());
        int accepted = 0;
        for (int i = 0; i < 3_000; i++) {
            Route route = inputs.pick(routes);
            String body = inputs.request(route);
            try {
                assertThat(read(route.path(), body, true).hasField(route.outer()))
                        .isTrue();
                accepted++;
            } catch (ApiError e) {
                assertThat(e.status == 409 || e.json.containsKey("field"))
                        .as(body)
                        .isTrue();
            }
        }
        assertThat(accepted).isBetween(500, 2_500);
    }

    @Test
    void errors_nameTheFieldOrTheLimit() {
        refused("dict/put", "{'name':'d','key':1}", "value");
        refused("dict/put", "{'name':'d','key':1,'value':1,'tll':'1s'}", "tll");
        refused("dict/put", "{'name':'d','key':1,'value':1,'ttl':5}", "ttl");
        refused("dict/put", "{'name':'d','name':'e'}", "body");
        refused("dict/get", "{'name':'\\ud800','key':1}", "name");
        refused("event/set", "{'name':'e','guards':null}", "guards");
        refused("lock-table/acquire", "{'name':'t','lease':'1s'}", "key");
        refused("queue/put", "{'name':'q'}", "values");
        refused("transaction", "{'conditions':[{'held':null}]}", "conditions[0]");
        refused("list/get", "{'name':'l','index':1.5}", "index");
        refused("objects/open", "{'name':'o','parameters':{'dict':{},'set':{}}}", "parameters.set");
        refused("transaction", "{'then':[{'op':'queue/put','name':'q','values':[1,{'$x':1}]}]}", "then[0].values[1]");
        refused("lock/release", "{'hold':'0.1.0.1'}", "hold"); // the token 0 would release any grant
        refused("lock/release", "{'hold':'f.1.1.1'}", "STALE_TOKEN");
        refused("value/set", "[".repeat(200), "json-depth");
        refused("value/set", "[" + "1,".repeat(RequestReader.TOKENS), "json-tokens");
    }

    @Test
    void absentOrNullField_selectsNoElements() {
        refused("list/set", "{'name':'l','index':null,'value':1}", "index");
        refused("list/set-slice", "{'name':'l','slice':{},'values':null}", "values");
        refused("list/set-slice", "{'name':'l','values':[1]}", "slice");
        refused("list/delete-slice", "{'name':'l'}", "slice");
        refused("list/repeat", "{'name':'l'}", "times");
        refused("objects/delete", "{}", "name");
        refused("objects/open", "{'name':'o'}", "parameters");
        refused("objects/open", "{'name':'o','parameters':{}}", "parameters");
    }

    @Test
    void byteOrderMark_isIgnored() {
        String body = "{\"name\":\"e\"}";
        assertThat(read("event/set", "\uFEFF" + body, false)).isEqualTo(read("event/set", body, false));
    }

    @Test
    void sharedSession_getsNothingThatLasts() {
        refused("lock/acquire", "{'name':'l'}", "lease");
        refused("lock/acquire", "{'name':'l','lease':'0s'}", "lease");
        refused("lock/acquire", "{'name':'l','lease':'1s','owner':'me'}", "owner");
        refused("event/wait", "{'name':'e','timeout':'forever'}", "timeout");
        refused("queue/get", "{'name':'q','deliver':true}", "deliver");
        refused("dict/put", "{'name':'d','key':1,'value':1,'binding':{}}", "binding");
        refused("transaction", "{'then':[{'op':'semaphore/acquire','name':'s'}]}", ApiRequest.SESSION);
    }

    @Test
    void deepestValue_canBeForwarded() throws IOException {
        String body = "{'then':[{'op':'dict/update','name':'d','entries':[{'key':1,'value':%s}]}]}";
        String deepest = "{'a':".repeat(Limits.VALUE_DEPTH - 1)
                + "{'$opaque':'','codec':'c','references':[{'$object':'1'}]}" + "}".repeat(Limits.VALUE_DEPTH - 1);
        Command command = (Command) read("transaction", body.formatted(deepest).replace('\'', '"'), false);
        CallRequest call = CallRequest.newBuilder()
                .setFrame(Translation.frame(Request.newBuilder().setCommand(command)))
                .build();
        assertThat(CallRequest.parseFrom(call.toByteString())).isEqualTo(call);
        refused("transaction", body.formatted("[" + deepest + "]"), "then[0].entries[0].value");
    }

    /** A new field must not hide another one in the flat JSON. Rename it in {@link JsonForm}. */
    @Test
    void fieldsOfEachRoute_haveDistinctNames() {
        Route.ALL.values().stream()
                .filter(route -> route.kind() != null)
                .forEach(route -> assertThat(Stream.concat(
                                        route.commonFields().stream(),
                                        route.operation().getMessageType().getFields().stream())
                                .map(field -> JsonForm.of(field).name()))
                        .as(route.path())
                        .doesNotHaveDuplicates()
                        .doesNotContain("name", "object", "create", "guards", "op", "hold", "owner"));
    }
}
