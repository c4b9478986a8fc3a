// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.holdfast.protocol.text.TextInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a file with one YAML mapping, and keeps the line of each part. */
final class YamlFile {
    /** Pattern of a location in a message of SnakeYAML. The last one in a message is the location of the error. */
    private static final Pattern LINE = Pattern.compile("in '[^']*', line (\\d{1,9}), column");

    private static final int MAX_BYTES = 3 << 20;

    /** Pattern of a variable. Its braces would end a group that is written on one line, so the parser gets a mask. */
    private static final Pattern VARIABLE = Pattern.compile("\\$\\{[^{}'\"\\\\\\r\\n]*}");

    /** Pattern of a mask: hexadecimal digits between two characters for private use. */
    private static final Pattern MASK = Pattern.compile("\\uE000((?:\\p{XDigit}{2})++)\\uE001");

    private final SourceLocation whole;
    private final YAMLParser parser;

    private YamlFile(SourceLocation whole, YAMLParser parser) {
        this.whole = whole;
        this.parser = parser;
    }

    static Yaml.Mapping read(Path file) {
        SourceLocation whole = new SourceLocation(file, 0, "");
        try {
            return parse(whole, file.toString().equals("-") ? PipedConfig.text(MAX_BYTES) : text(whole));
        } catch (IOException e) {
            throw new ConfigException(file + ": " + TextInput.problem(e), e);
        }
    }

    static Yaml.Mapping parse(SourceLocation whole, String text) {
        Path file = whole.file();
        String masked = VARIABLE.matcher(text)
                .replaceAll(found ->
                        "\uE000" + HexFormat.of().formatHex(found.group().getBytes(UTF_8)) + "\uE001");
        try (YAMLParser parser = new YAMLFactory().createParser(masked)) {
            return new YamlFile(whole, parser).document();
        } catch (JsonProcessingException e) {
            String problem = String.valueOf(e.getOriginalMessage());
            throw new SourceLocation(file, lineIn(problem), "").error("this is not YAML: " + onOneLine(problem));
        } catch (IOException e) {
            throw new ConfigException(file + ": cannot be read: " + e.getMessage(), e);
        }
    }

    private static String unmasked(String text) {
        return MASK.matcher(text)
                .replaceAll(found ->
                        Matcher.quoteReplacement(new String(HexFormat.of().parseHex(found.group(1)), UTF_8)));
    }

    private static String text(SourceLocation whole) throws IOException {
        if (!Files.exists(whole.file())) {
            throw whole.error("there is no such file; use --config FILE to name the configuration");
        }
        if (Files.isDirectory(whole.file())) {
            throw whole.error("this is a folder; use --config FILE to name the configuration file in it");
        }
        if (!Files.isReadable(whole.file())) {
            throw whole.error("may not be read by this user; check its permissions");
        }
        return TextInput.read(whole.file(), MAX_BYTES);
    }

    private Yaml.Mapping document() throws IOException {
        if (parser.nextToken() == null) {
            throw whole.error("the file is empty; conf/holdfast.yaml is an example");
        }
        if (!(value(whole) instanceof Yaml.Mapping mapping)) {
            throw whole.error("must have keys and values at the top level, as conf/holdfast.yaml does");
        }
        if (parser.nextToken() != null) {
            throw new SourceLocation(whole.file(), line(), "")
                    .error("a second YAML document begins here; there may be only" + " one");
        }
        return mapping;
    }

    private Yaml value(SourceLocation location) throws IOException {
        if (parser.isCurrentAlias()) {
            throw location.error("YAML aliases (*name) are not supported; write the value out");
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> mapping(location);
            case START_ARRAY -> {
                parser.skipChildren();
                yield new Yaml.Sequence(location);
            }
            case VALUE_NULL -> new Yaml.Nothing(location);
            default -> new Yaml.Scalar(location, unmasked(parser.getText()));
        };
    }

    private Yaml.Mapping mapping(SourceLocation location) throws IOException {
        Map<String, Yaml> entries = new LinkedHashMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = unmasked(parser.currentName());
            SourceLocation there = location.at(key, line());
            parser.nextToken();
            Yaml earlier = entries.put(key, value(there));
            if (earlier != null) {
                throw there.error(
                        "is set twice, first in line " + earlier.location().line() + "; keep one");
            }
        }
        return new Yaml.Mapping(location, entries);
    }

    private int line() {
        return parser.currentTokenLocation().getLineNr();
    }

    /**
     * Returns the line in the message. The location of the exception itself is that of the last part that could be
     * read.
     */
    private static int lineIn(String message) {
        Matcher matcher = LINE.matcher(message);
        int line = 0;
        while (matcher.find()) {
            line = Integer.parseInt(matcher.group(1));
        }
        return line;
    }

    /**
     * Returns the unindented lines of a message of SnakeYAML, which contain the error. The indented lines show the
     * content of the file.
     */
    private static String onOneLine(String message) {
        return message.lines()
                .filter(line -> !line.isBlank() && !Character.isWhitespace(line.charAt(0)))
                .collect(Collectors.joining(", "));
    }
}
