// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.report;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Arrays;
import java.util.Locale;

/** Builder for HTML and XML that escapes all inserted values. */
public final class Markup {

    private final StringBuilder text = new StringBuilder();

    /** Appends formatted markup. Arguments are escaped unless they are numbers or markup. */
    @FormatMethod
    public Markup add(String format, Object... arguments) {
        Object[] escaped = Arrays.stream(arguments)
                .map(each -> each instanceof Number || each instanceof Markup ? each : escape(each.toString()))
                .toArray();
        text.append(String.format(Locale.ROOT, format, escaped));
        return this;
    }

    private static String escape(String value) {
        return value.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("'", "&#39;")
                .replaceAll("[\\p{Cntrl}&&[^\n\t]]", "?");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
