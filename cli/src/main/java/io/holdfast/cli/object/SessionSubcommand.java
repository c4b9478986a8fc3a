// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.server.remote.CommandFailedException;
import java.time.Duration;
import java.util.NoSuchElementException;
import picocli.CommandLine.Option;

/** Command that uses objects in a session of its own. */
abstract class SessionSubcommand extends ClusterSubcommand {
    @Option(
            names = "--connect-timeout",
            paramLabel = "DURATION",
            description = "Time for which the command waits for a session. Default: 10s.")
    private Duration connectTimeout = PATIENCE;

    /** Returns the client of the command. */
    HoldfastClient start(HoldfastClientBuilder builder, Duration patience) {
        return builder.connectTimeout(patience).connect();
    }

    /** Runs the command, and returns its exit code. */
    abstract int run(HoldfastClient client) throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
        if (connectTimeout.compareTo(Duration.ZERO) <= 0) {
            throw usage("--connect-timeout must be positive");
        }
        try (HoldfastClient client = start(client().clientName(spec.qualifiedName()), connectTimeout)) {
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
