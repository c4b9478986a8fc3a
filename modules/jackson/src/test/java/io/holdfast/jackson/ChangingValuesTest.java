// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.holdfast.client.Codecs;
import java.sql.Timestamp;
import java.util.Collection;
import java.util.Date;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ChangingValuesTest {
    record Order(Date created) {}

    record Mail(Collection<String> to) {}

    record Sample(Number value) {}

    public static final class Event {
        private final int id;

        Event(int base, int offset) {
            id = base + offset;
        }

        public int getId() {
            return id;
        }
    }

    @Test
    void areStoredWithOneWarningForEachClass_unlessTheCodecIsStrict() {
        assertStored(Order.class, new Order(new Timestamp(1000)));
        assertStored(Mail.class, new Mail(Set.of("a")));
        assertStored(Sample.class, new Sample(5L));
        assertStored(Event.class, new Event(1, 2));
    }

    private static <T> void assertStored(Class<T> type, T value) {
        Logger logger = (Logger) LoggerFactory.getLogger(JacksonCodec.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            assertThat(JacksonCodec.of("x", type).encode(value))
                    .isEqualTo(JacksonCodec.register(Codecs.standard(), "x", type)
                            .objects()
                            .encode(value));
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list).singleElement().asString().contains("WARN", type.getName());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JacksonCodec.strict("x", type).encode(value));
    }
}
