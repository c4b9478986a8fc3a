// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.text;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Address of a port, as users write it.
 *
 * @param host a host name or an IP address; an IPv6 address without brackets
 * @param port 1 to 65,535
 */
public record Address(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final String FORM = "; write host:port, for example 127.0.0.1:4501";
    private static final Pattern PLAIN_URL =
            Pattern.compile("(?i)^(?:(?:tcp|grpc|http|holdfast)://|dns:///)([^/]*)/?$");
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\n]|(?<=:\\d{1,5}/?)\\s");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?\\.?");
    private static final Pattern PORT = Pattern.compile("\\d{1,9}");

    /** Returns the elements of a list with commas, semicolons or white space between addresses. */
    public static List<String> split(String list) {
        return SEPARATOR
                .splitAsStream(TextInput.bare(list))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    /**
     * Parses {@code host:port} or {@code [::1]:port}, also after a scheme without TLS. Resolves no name.
     *
     * @throws IllegalArgumentException if the text has another form; the message begins with the text in quotes
     */
    public static Address parse(String text) {
        String bare = PLAIN_URL.matcher(text.strip()).replaceFirst("$1");
        if (bare.contains("/")) { // ignoring https:// would send plain text that the user expects to be encrypted
            throw invalid(text, "is a URL or a path; write only the host and the port, and configure TLS separately");
        }
        if (bare.contains(",")) {
            throw invalid(text, "has a comma; give each address as an element of its own");
        }
        int colon = bare.endsWith("]") ? -1 : bare.lastIndexOf(':');
        if (colon < 0) {
            throw invalid(text, "has no port" + FORM);
        }
        return new Address(host(text, bare.substring(0, colon)), port(text, bare.substring(colon + 1)));
    }

    private static String host(String text, String host) {
        if (host.startsWith("[") && host.endsWith("]")) {
            if (!isUriHost(host.replaceFirst("%.*]", "]"))) {
                throw invalid(text, "has no IPv6 address between its brackets; write it as in [::1]:4501");
            }
            return host.substring(1, host.length() - 1);
        }
        if (host.contains(":")) {
            throw invalid(text, "has more than one colon; write an IPv6 address in brackets, as in [::1]:4501");
        }
        if (!NAME.matcher(host).matches()) {
            throw invalid(text, "has no valid host name; one consists of letters, digits, '-' and '.'");
        }
        return host;
    }

    /** Returns whether a URI can have this host, which gRPC requires of the hosts that it connects to. */
    public static boolean isUriHost(String host) {
        try {
            return host.equals(new URI(null, null, host, -1, null, null, null).getHost());
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static int port(String text, String port) {
        if (!PORT.matcher(port).matches()) {
            throw invalid(text, "has no port number after its last colon" + FORM);
        }
        int number = Integer.parseInt(port);
        if (number < 1 || number > MAX_PORT) {
            throw invalid(text, "has the port " + number + "; a port is 1 to " + MAX_PORT);
        }
        return number;
    }

    private static IllegalArgumentException invalid(String text, String what) {
        return new IllegalArgumentException("'" + text + "' " + what);
    }
}
