// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.io.IOException;
import java.io.OutputStream;

/** Output of an application with an embedded member, for {@code bench embedded}. */
public final class HostReport {
    private HostReport() {}

    /** Reports that the member has stored an entry. At the end of the input, prints the live heap in MiB, and halts. */
    public static void readyAndIdle() throws IOException {
        System.out.println("report ready");
        System.in.transferTo(OutputStream.nullOutputStream());
        System.gc();
        Runtime jvm = Runtime.getRuntime();
        System.out.println("report " + ((jvm.totalMemory() - jvm.freeMemory()) >> 20));
        jvm.halt(0);
    }
}
