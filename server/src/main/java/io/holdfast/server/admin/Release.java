// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import java.util.Objects;

/** Release of Holdfast that this process runs. */
public final class Release {
    private Release() {}

    /** Returns the version in the manifest of the jar; "development" if the classes are in no jar. */
    public static String version() {
        return Objects.requireNonNullElse(Release.class.getPackage().getImplementationVersion(), "development");
    }
}
