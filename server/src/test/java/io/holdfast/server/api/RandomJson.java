// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Creates random JSON, and requests that differ a little from the examples of the OpenAPI document. */
record RandomJson(Random random, JsonNode document) {
    private static final List<Object> SINGLE = Arrays.asList(
            null,
            true,
            0,
            1,
            -1,
            0.5,
            1L << 32,
            Long.MIN_VALUE,
            BigInteger.TWO.pow(64),
            "",
            "é\n\"\uD83D\uDE00",
            "1ms",
            "17",
            "my-dict",
            "dict/get",
            "0.1.1.9999999999999999999",
            "18446744073709551615");
    private static final List<String> TAGS =
            List.of("$bytes", "$object", "$map", "$real", "$set", "$value", "$opaque", "op", "query", "held", "dict");

    RandomJson(long seed) {
        this(new Random(seed), Http.JSON.valueToTree(OpenApi.document()));
    }

    <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    Object value(int depth, List<String> keys) {
        int shape = depth == 0 ? 0 : random.nextInt(4);
        Map<String, Object> parts = new LinkedHashMap<>();
        for (int left = shape < 2 ? 0 : random.nextInt(4); left > 0; left--) {
            parts.put(pick(keys), value(depth - 1, keys));
        }
        return shape < 2 ? pick(SINGLE) : shape == 2 ? parts : new ArrayList<>(parts.values());
    }

    String request(Route route) {
        JsonNode media =
                document.get("paths").get("/v1/" + route.path()).at("/post/requestBody/content/application~1json");
        List<String> names = new ArrayList<>();
        document.at(media.at("/schema/$ref").asText().substring(1) + "/properties")
                .fieldNames()
                .forEachRemaining(names::add);
        ObjectNode body = media.get("example").deepCopy();
        if (body.has("timeout")) {
            body.put("timeout", "0s");
        }
        for (int left = random.nextInt(3); left > 0; left--) {
            body.set(pick(names), Http.JSON.valueToTree(value(3, TAGS)));
        }
        return random.nextInt(8) == 0 ? damage(body.toString()) : body.toString();
    }

    String damage(String text) {
        int at = random.nextInt(text.length());
        return text.substring(0, at) + (char) random.nextInt(128) + text.substring(at + random.nextInt(2));
    }
}
