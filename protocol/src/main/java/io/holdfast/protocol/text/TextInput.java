// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Reads files and streams of a limited size. Text is UTF-8, or UTF-16 with a byte order mark, as Windows PowerShell
 * writes it. The mark is not part of the text. The methods block, and close no stream of the caller.
 */
public final class TextInput {
    /** Maximum size of a file with a token or a password. */
    public static final int SECRET_BYTES = 64 << 10;

    private TextInput() {}

    /** Returns the text of a file with at most {@code limit} bytes. */
    public static String read(Path file, int limit) throws IOException {
        return decode(bytes(file, limit));
    }

    /** Returns the content of a file with at most {@code limit} bytes. It may be a pipe. */
    public static byte[] bytes(Path file, int limit) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return bytes(in, limit);
        }
    }

    /** Returns the rest of a stream. Fails as soon as it exceeds {@code limit} bytes. */
    public static byte[] bytes(InputStream in, int limit) throws IOException {
        byte[] bytes = in.readNBytes(limit + 1);
        if (bytes.length > limit) {
            throw new TooLargeException(limit);
        }
        return bytes;
    }

    /** Returns the text in these bytes. */
    public static String decode(byte[] bytes) throws IOException {
        StringWriter text = new StringWriter();
        reader(new ByteArrayInputStream(bytes)).transferTo(text);
        return checked(text.toString());
    }

    /** Returns the first line without its line break. Does not wait for the end of the stream. */
    public static String firstLine(InputStream in) throws IOException {
        return line(reader(in), SECRET_BYTES, "\r\n").orElse("");
    }

    /** Returns the text before the next of the characters in {@code ends}; empty at the end of the input. */
    public static Optional<String> line(Reader reader, int limit, String ends) throws IOException {
        StringBuilder line = new StringBuilder();
        int next;
        while ((next = reader.read()) >= 0 && ends.indexOf(next) < 0) {
            if (line.append((char) next).length() > limit) {
                throw new TooLargeException(limit);
            }
        }
        return next < 0 && line.isEmpty() ? Optional.empty() : Optional.of(checked(line.toString()));
    }

    /** Removes the additions of an editor: a byte order mark, and one final line break. */
    public static String bare(String text) {
        return text.replaceAll("\\A\\uFEFF|(\r\n|\r|\n)\\z", "");
    }

    /** Returns the cause of a failed read, as the end of a sentence that begins with the name of the input. */
    public static String problem(IOException failure) {
        if (failure instanceof CharacterCodingException) {
            return "is not UTF-8 text; save it as UTF-8";
        }
        if (failure instanceof NoSuchFileException) {
            return "cannot be read: there is no such file";
        }
        if (failure instanceof AccessDeniedException) {
            return "cannot be read: this user has no permission";
        }
        return (failure instanceof TooLargeException ? "" : "cannot be read: ") + failure.getMessage();
    }

    /** Returns a reader for {@link #line}. */
    public static Reader reader(InputStream source) throws IOException {
        PushbackInputStream in = new PushbackInputStream(source, 2);
        byte[] first = in.readNBytes(2);
        in.unread(first);
        Charset charset = switch (HexFormat.of().formatHex(first)) {
            case "fffe" -> UTF_16LE;
            case "feff" -> UTF_16BE;
            default -> UTF_8;
        };
        return new InputStreamReader(in, charset.newDecoder());
    }

    private static String checked(String text) throws CharacterCodingException {
        if (text.indexOf(0) >= 0) { // UTF-16 without a mark is often valid UTF-8
            throw new CharacterCodingException();
        }
        return text.startsWith("\uFEFF") ? text.replaceFirst("\\A\\uFEFF+", "") : text;
    }

    /** The lines of a long input, which end with a line feed. Unlike {@link #line}, it reads ahead. Not thread-safe. */
    public static final class Lines {
        private final Reader reader;
        private final int limit;
        private final char[] buffer = new char[8_192];
        private String block = "";
        private int position;

        /** Begins to read lines of at most {@code limit} characters. */
        public Lines(InputStream source, int limit) throws IOException {
            this.reader = reader(source);
            this.limit = limit;
        }

        /** Returns the next line; empty at the end of the input. */
        public Optional<String> next() throws IOException {
            StringBuilder line = new StringBuilder();
            while (true) {
                int end = block.indexOf('\n', position);
                if (line.append(block.substring(position, end < 0 ? block.length() : end))
                                .length()
                        > limit) {
                    throw new TooLargeException(limit);
                }
                position = end + 1;
                if (end >= 0 || !readBlock()) {
                    return end < 0 && line.isEmpty() ? Optional.empty() : Optional.of(checked(line.toString()));
                }
            }
        }

        private boolean readBlock() throws IOException {
            int count = reader.read(buffer);
            block = new String(buffer, 0, Math.max(0, count));
            return count >= 0;
        }
    }

    private static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLargeException(int limit) {
            super("is larger than the limit of " + limit + " bytes");
        }
    }
}
