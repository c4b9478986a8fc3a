// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Value;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests that the class of a stored value is found on any thread. */
class ClassFinderTest {
    private static final ClassLoader PARENT = ClassFinderTest.class.getClassLoader();

    record Mail(String to) {}

    /** Has its own copy of the record, like the loader of a web application. */
    private static final class Application extends ClassLoader {
        final Class<?> mail;

        Application() throws IOException {
            super(PARENT);
            try (InputStream in =
                    Objects.requireNonNull(Mail.class.getResourceAsStream("ClassFinderTest$Mail.class"))) {
                byte[] code = in.readAllBytes();
                mail = defineClass(Mail.class.getName(), code, 0, code.length);
            }
        }
    }

    private static <T> T with(@Nullable ClassLoader loader, Supplier<T> call) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            Thread.currentThread().setContextClassLoader(loader);
            return call.get();
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static Class<?> decodedWith(@Nullable ClassLoader loader, DynamicCodec codec) {
        Value stored = DynamicCodec.plain().encode(new Mail("a"), 1);
        return with(loader, () -> Objects.requireNonNull(codec.decode(stored, 1)))
                .getClass();
    }

    @Test
    void threadOutsideTheApplication_decodesItsClass() throws IOException {
        Application application = new Application();
        DynamicCodec codec = with(application, DynamicCodec::plain);

        assertThat(decodedWith(null, codec)).isSameAs(application.mail);
        assertThat(decodedWith(PARENT, codec)).isSameAs(application.mail);
        assertThat(decodedWith(ClassLoader.getPlatformClassLoader(), codec)).isSameAs(application.mail);
    }

    @Test
    void pluginThatSharesACodec_decodesItsOwnClass() throws IOException {
        Application plugin = new Application();

        assertThat(decodedWith(plugin, DynamicCodec.plain())).isSameAs(plugin.mail);
    }
}
