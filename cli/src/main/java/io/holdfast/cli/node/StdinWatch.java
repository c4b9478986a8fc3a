// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import java.io.IOException;

/** Ends this process when its standard input is closed, because the process at the other end of the pipe has ended. */
public final class StdinWatch {
    private StdinWatch() {}

    /**
     * Starts to watch the standard input. At its end, the process halts as after kill -9, because no process waits for
     * an orderly end.
     */
    public static void haltAtEnd() {
        Thread watch = new Thread(
                () -> {
                    try {
                        while (System.in.read() >= 0) {
                            // Ignores the content; only the end matters.
                        }
                    } catch (IOException e) {
                        // Treats a failed read as the end.
                    }
                    Runtime.getRuntime().halt(137);
                },
                "stdin-watch");
        watch.setDaemon(true);
        watch.start();
    }
}
