// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The values of the Helm chart, with their defaults and the rules of their schema. */
record ChartValues(JsonNode schema, Facts facts) {
    static Facts describe() throws IOException {
        Path chart = Sources.ROOT.resolve("dist/share/helm/holdfast");
        ChartValues values = new ChartValues(
                new ObjectMapper().readTree(chart.resolve("values.schema.json").toFile()), new Facts());
        values.rules("values", values.schema);
        values.defaults(
                "values", new YAMLMapper().readTree(chart.resolve("values.yaml").toFile()));
        return values.facts;
    }

    private void defaults(String path, JsonNode value) {
        if (!value.isObject()) {
            facts.add(path, "default " + value);
        }
        value.properties().forEach(field -> defaults(path + "." + field.getKey(), field.getValue()));
    }

    private void rules(String path, JsonNode rules) {
        for (Map.Entry<String, JsonNode> rule : rules.properties()) {
            JsonNode value = rule.getValue();
            switch (rule.getKey()) {
                case "$schema", "definitions", "description" -> {}
                case "$ref" -> rules(path, schema.at(value.asText().substring(1)));
                case "allOf" -> value.forEach(each -> rules(path, each));
                case "properties" ->
                    value.properties().forEach(each -> rules(path + "." + each.getKey(), each.getValue()));
                case "items" -> rules(path + "[]", value);
                case "type" -> facts.add(path, "is " + value.asText());
                case "enum" -> value.forEach(each -> facts.add(path, "accepts " + each));
                case "minimum" -> facts.atMost("minimum of " + path, value.asLong());
                case "maximum" -> facts.atLeast("maximum of " + path, value.asLong());
                case "required" -> value.forEach(each -> facts.requires(path, "the key " + each.asText()));
                default -> facts.requires(path, rule.getKey() + " " + value);
            }
        }
    }
}
