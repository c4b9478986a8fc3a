// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import io.holdfast.server.http.WebResponse;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the files of the console's pages, and those of their libraries in WebJars. */
final class ConsoleFiles {
    private static final Pattern PATH = Pattern.compile("/(([a-z-]+)\\.([a-z]+))");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "css", "text/css", "svg", "image/svg+xml", "js", "text/javascript");

    /** Paths within WebJars. The name of a file before its dot is that of its WebJar. */
    private static final Map<String, String> LIBRARIES = Map.of(
            "preact.js", "dist/preact.module.js",
            "uplot.js", "dist/uPlot.esm.js",
            "uplot.css", "dist/uPlot.min.css");

    private ConsoleFiles() {}

    /** Returns the file at the path of a request. Blocks. */
    static Optional<WebResponse> find(String path) {
        Matcher name = PATH.matcher(path.equals("/") ? "/index.html" : path);
        if (!name.matches() || !TYPES.containsKey(name.group(3))) {
            return Optional.empty();
        }
        try {
            String inJar = LIBRARIES.get(name.group(1));
            URL file = ConsoleFiles.class.getResource(inJar == null ? name.group(1) : folder(name.group(2)) + inJar);
            String type = TYPES.get(name.group(3)) + "; charset=utf-8";
            return file == null
                    ? Optional.empty()
                    : Optional.of(new WebResponse(200, type, Resources.toString(file, UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String folder(String webJar) throws IOException {
        URL pom = Resources.getResource(
                ConsoleFiles.class, "/META-INF/maven/org.webjars.npm/" + webJar + "/pom.properties");
        Properties artifact = new Properties();
        artifact.load(new StringReader(Resources.toString(pom, UTF_8)));
        return "/META-INF/resources/webjars/" + webJar + "/" + artifact.getProperty("version") + "/";
    }
}
