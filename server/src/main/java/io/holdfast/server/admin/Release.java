// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** Release of Holdfast that this process runs. */
public final class Release {
    /** Abbreviated commit of the build; empty if it is unknown. */
    private static final String COMMIT = readCommit();

    private Release() {}

    /** Returns the version in the manifest of the jar; "development" if the classes are in no jar. */
    public static String version() {
        return Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "development");
    }

    /** Returns the version with its commit, as "0.4.0+1a2b3c4". A build outside a git repository has no commit. */
    public static String withCommit() {
        return COMMIT.isEmpty() ? version() : version() + "+" + COMMIT;
    }

    private static String readCommit() {
        Properties build = new Properties();
        try (InputStream in = Release.class.getResourceAsStream("commit.properties")) {
            if (in != null) {
                build.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return build.getProperty("git.commit.id.abbrev", "");
    }
}
