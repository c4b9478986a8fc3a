// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.namespace.SharedNamespace;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares a namespace with a {@link TreeMap}. */
final class NamespaceScript implements Script {
    /** View of one attribute. */
    interface Texts {
        String text();
    }

    @Override
    public void run(Trial trial) {

        SharedNamespace namespace = trial.create(HoldfastClient::newNamespace);
        var both =
                new Comparison<>(trial, namespace, new TreeMap<String, Object>(), n -> new LinkedHashMap<>(n.asMap()));
        for (int i = 0; i < 2; i++) {
            both.change("set", (n, x, y) -> n.set("a" + y, x), (m, x, y) -> m.put("a" + y, x));
        }
        both.read("get", (n, x, y) -> n.get("a" + y), (m, x, y) -> present(m.get("a" + y)));
        both.read("contains", (n, x, y) -> n.contains("a" + y), (m, x, y) -> m.containsKey("a" + y));
        both.read("names", (n, x, y) -> n.names(), (m, x, y) -> m.keySet());
        both.change("delete", (n, x, y) -> n.delete("a" + y), (m, x, y) -> present(m.remove("a" + y)));
        String text = "x".repeat(trial.valueBytes());
        trial.commits(namespace.step().set("text", text), true, namespace.step().contains("text"));
        trial.expect("as", true, () -> namespace.as(Texts.class).text().equals(text));
        trial.expect(
                "inspect",
                true,
                () -> namespace.inspect().size() == namespace.asMap().size());
    }

    private static Object present(@Nullable Object value) {
        return Optional.ofNullable(value).orElseThrow();
    }
}
