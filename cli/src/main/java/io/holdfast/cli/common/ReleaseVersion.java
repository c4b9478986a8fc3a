// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.server.admin.Release;
import picocli.CommandLine;

/** Text of {@code --version}. */
public final class ReleaseVersion implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
        return new String[] {"holdfast " + Release.withCommit()};
    }
}
