// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.JsonEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.holdfast.protocol.text.Printable;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.LoggingConfig;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Applies the key {@code logging} of the configuration to Logback. Safe for any thread. */
final class NodeLog {
    private final LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();

    /** Actions that restore the settings of {@code logback-node.xml}. */
    private final List<Runnable> undo = new ArrayList<>();

    /** Logs only errors, which saves the time for parsing the XML file. Must precede the first use of a logger. */
    static void onlyErrors() {
        System.clearProperty("logback.configurationFile");
        new NodeLog().context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.ERROR);
    }

    synchronized void apply(LoggingConfig config) {
        undo.forEach(Runnable::run);
        undo.clear();
        config.levels().forEach((name, level) -> {
            Logger logger = context.getLogger(name);
            Level before = logger.getLevel();
            undo.add(() -> logger.setLevel(before));
            logger.setLevel(Level.toLevel(level));
        });
        if (config.isJson()
                && context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("out")
                        instanceof OutputStreamAppender<ILoggingEvent> out) {
            Encoder<ILoggingEvent> before = out.getEncoder();
            undo.add(() -> out.setEncoder(before));
            out.setEncoder(json());
        }
    }

    /** Drops the events that have the text in their message, or in the name of their thread. */
    void hide(String text) {
        Filter<ILoggingEvent> filter = new Filter<>() {
            @Override
            public FilterReply decide(ILoggingEvent event) {
                return (event.getThreadName() + event.getFormattedMessage()).contains(text)
                        ? FilterReply.DENY
                        : FilterReply.NEUTRAL;
            }
        };
        context.getLogger(Logger.ROOT_LOGGER_NAME)
                .iteratorForAppenders()
                .forEachRemaining(out -> out.addFilter(filter));
    }

    JsonEncoder json() {
        JsonEncoder json = new JsonEncoder() {
            @Override
            public byte[] encode(ILoggingEvent event) {
                return Printable.lines(new String(super.encode(event), UTF_8)).getBytes(UTF_8);
            }
        };
        json.setContext(context);
        json.setWithFormattedMessage(true);
        json.setWithMessage(false);
        json.setWithArguments(false);
        json.setWithContext(false);
        json.setWithMDC(false);
        json.setWithSequenceNumber(false);
        json.setWithNanoseconds(false);
        json.start();
        return json;
    }

    /** Reads the file again. If it is wrong, the node continues with its settings. */
    void reload(Path file) {
        try {
            apply(ConfigReader.read(file).logging());
            context.getLogger(NodeLog.class).info("logging reloaded; other keys need a restart file={}", file);
        } catch (ConfigException e) {
            context.getLogger(NodeLog.class).error("configuration not reloaded cause={}", e.getMessage());
        }
    }
}
