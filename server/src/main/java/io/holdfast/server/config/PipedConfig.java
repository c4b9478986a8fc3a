// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import io.holdfast.protocol.text.TextInput;
import java.io.IOException;
import java.io.InputStream;

/**
 * Standard input after the configuration was read from it. It keeps the text, because commands read it several times.
 * Other readers fail, so that they do not take the end of the stream for an empty value or password.
 */
final class PipedConfig extends InputStream {
    private final String text;

    private PipedConfig(String text) {
        this.text = text;
    }

    /** Returns the text of standard input, which has at most {@code limit} bytes. The first call blocks. */
    static synchronized String text(int limit) throws IOException {
        PipedConfig piped = System.in instanceof PipedConfig earlier
                ? earlier
                : new PipedConfig(TextInput.decode(TextInput.bytes(System.in, limit)));
        System.setIn(piped);
        return piped.text;
    }

    @Override
    public int read() throws IOException {
        throw new IOException("'--config -' has used standard input; name a file for one of the two inputs");
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        return read();
    }
}
