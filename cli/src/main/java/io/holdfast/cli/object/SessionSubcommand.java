// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.server.remote.CommandFailedException;
import java.util.NoSuchElementException;

/** Command that uses objects in a session of its own. */
abstract class SessionSubcommand extends ClusterSubcommand {
    /** Runs the command, and returns its exit code. */
    abstract int run(HoldfastClient client) throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        try (HoldfastClient client = client().clientName(spec.qualifiedName())
                .connectTimeout(PATIENCE)
                .connect()) {
            return run(client);
        } catch (ClusterUnavailableException e) {
            throw new CommandFailedException(e.getMessage() + " 'holdfast up' starts a cluster on this machine.", e);
        } catch (IllegalArgumentException
                | IndexOutOfBoundsException
                | NoSuchElementException
                | ArithmeticException e) {
            // The client reports arguments that do not fit an object with the exceptions of the JDK.
            throw new CommandFailedException(String.valueOf(e.getMessage()), e);
        }
    }
}
