// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.HostReport;
import io.holdfast.client.HoldfastClient;
import io.holdfast.embedded.HoldfastNode;
import java.io.IOException;
import java.nio.file.Path;

/** Application with an embedded node. */
public final class HoldfastHost {
    private HoldfastHost() {}

    /** Stores one entry. The argument is the data folder. */
    public static void main(String[] arguments) throws IOException {
        try (HoldfastNode node = HoldfastNode.single(Path.of(arguments[0]));
                HoldfastClient client = node.client().connect()) {
            client.dict("settings").put("colour", "red");
            HostReport.readyAndIdle();
        }
    }
}
