// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import io.holdfast.protocol.v1.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the comments of messages and fields from the .proto files in the protocol's jar. Descriptors have none. */
final class ProtoComments {
    private static final Pattern MESSAGE = Pattern.compile("message (\\w+)");
    private static final Pattern FIELD = Pattern.compile("(\\w+) = \\d+");

    private final Set<String> files = new HashSet<>();
    private final Map<String, String> comments = new HashMap<>();

    /** Returns the comment above a declaration; empty if it has none. */
    String of(GenericDescriptor declared) {
        if (files.add(declared.getFile().getName())) {
            read(declared.getFile());
        }
        return comments.getOrDefault(declared.getFullName(), "");
    }

    private void read(FileDescriptor file) {
        String message = "";
        StringBuilder comment = new StringBuilder();
        for (String line : lines(file)) {
            if (line.strip().startsWith("//")) {
                comment.append(line.strip().substring(2));
                continue;
            }
            // JSON has durations with units.
            String text = comment.toString().strip().replaceAll("_nanos|,? in nanoseconds( of log time)?", "");
            Matcher type = MESSAGE.matcher(line);
            Matcher field = FIELD.matcher(line);
            if (type.lookingAt()) {
                message = file.getPackage() + "." + type.group(1);
                comments.put(message, text);
            } else if (field.find()) {
                comments.put(message + "." + field.group(1), text);
            }
            comment.setLength(0);
        }
    }

    private static List<String> lines(FileDescriptor file) {
        URL source = Command.class.getResource("/" + file.getName());
        try {
            return source == null
                    ? List.of()
                    : Resources.readLines(source, UTF_8); // a program may have repackaged the jar
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
