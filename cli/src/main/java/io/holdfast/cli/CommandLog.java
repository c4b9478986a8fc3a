// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.protocol.text.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** Log of a command: warnings and errors, to standard error. It saves the start of Logback. */
public final class CommandLog extends NOP_FallbackServiceProvider {
    /** Makes this class the provider of SLF4J. Has no effect after the first use of a logger. */
    static void install() {
        System.setProperty("slf4j.provider", CommandLog.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return Warnings::new;
    }

    private static final class Warnings extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1;

        Warnings(String name) {
            this.name = name;
        }

        @Override
        protected void handleNormalizedLoggingCall(
                Level level,
                @Nullable Marker marker,
                String pattern,
                Object @Nullable [] arguments,
                @Nullable Throwable cause) {
            System.err.println(
                    Printable.line(level + " " + name + ": " + MessageFormatter.basicArrayFormat(pattern, arguments)));
            if (cause != null) {
                cause.printStackTrace(System.err);
            }
        }

        @Override
        protected @Nullable String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return false;
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }
    }
}
