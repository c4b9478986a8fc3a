// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.net.UnknownHostException;

/** Checks before the start of a node that its ports are free, so that the error message has the port. */
public final class Ports {
    private Ports() {}

    /**
     * Binds each port of the node for a moment.
     *
     * @throws ConfigException if a port is in use, or if an address does not belong to this machine
     */
    public static void requireFree(MemberConfig node) {
        requireFree(node, "client", node.client());
        requireFree(node, "raft", node.raft());
        requireFree(node, "http", node.http());
    }

    private static void requireFree(MemberConfig node, String key, Endpoint endpoint) {
        try (ServerSocket socket = new ServerSocket()) {
            // This option must be that of the node: connections of its predecessor in TIME_WAIT do not prevent a start.
            socket.setReuseAddress(true);
            socket.bind(endpoint.resolve());
        } catch (UnknownHostException e) {
            throw complaint(node, key, "the host '" + endpoint.host() + "' cannot be resolved to an address", e);
        } catch (BindException e) {
            String what = String.valueOf(e.getMessage()).contains("assign")
                    ? endpoint.host() + " is not an address of this machine; start the node on the machine with this"
                            + " address"
                    : endpoint + " is in use; another program uses it, or this node already runs";
            throw complaint(node, key, what, e);
        } catch (IOException e) {
            throw complaint(node, key, "cannot listen on " + endpoint + ": " + e.getMessage(), e);
        }
    }

    private static ConfigException complaint(MemberConfig node, String key, String what, IOException cause) {
        return new ConfigException("nodes." + node.name() + "." + key + ": " + what, cause);
    }
}
