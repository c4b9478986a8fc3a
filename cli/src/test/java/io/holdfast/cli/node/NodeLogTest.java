// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.joran.spi.JoranException;
import ch.qos.logback.core.read.ListAppender;
import io.holdfast.server.json.ValueReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class NodeLogTest {
    private static final String NAME = "é\u001b[31m\u009b\u202e\nERROR forged";

    private static String encode(Encoder<ILoggingEvent> encoder, LoggerContext context) {
        return new String(
                encoder.encode(
                        new LoggingEvent("", context.getLogger("a"), Level.WARN, "name={}", null, new Object[] {NAME})),
                UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "tool"})
    void text_hasOneLineWithoutControls(String program) throws JoranException {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(NodeLog.class.getResource("/io/holdfast/conf/logback-" + program + ".xml"));
        OutputStreamAppender<ILoggingEvent> out = (OutputStreamAppender<ILoggingEvent>)
                context.getLogger("ROOT").iteratorForAppenders().next();

        assertThat(encode(out.getEncoder(), context))
                .hasLineCount(1)
                .contains("?[31m??")
                .endsWith("ERROR forged\n");
    }

    @Test
    void hiddenText_dropsOnlyItsEvents() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        ListAppender<ILoggingEvent> out = new ListAppender<>();
        root.addAppender(out);
        new NodeLog().hide("scratch-1");
        root.detachAppender(out);
        out.start();

        for (String line : List.of("main n1", "main scratch-1-a", "ticks-scratch-1-a n2")) {
            LoggingEvent event =
                    new LoggingEvent("", root, Level.WARN, "{}", null, new Object[] {line.split(" ", 2)[1]});
            event.setThreadName(line.split(" ", 2)[0]);
            out.doAppend(event);
        }

        assertThat(out.list).extracting(ILoggingEvent::getFormattedMessage).containsExactly("n1");
    }

    @Test
    void json_keepsTheText() {
        String line = encode(new NodeLog().json(), new LoggerContext());

        assertThat(line).matches("[ -~é]*\n");
        assertThat(((Map<?, ?>) ValueReader.parse(line)).get("formattedMessage"))
                .isEqualTo("name=" + NAME);
    }
}
