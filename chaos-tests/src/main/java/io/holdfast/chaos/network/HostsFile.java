// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Name service of the nodes. Each node has a host name with one of two addresses. One thread controls it. */
public final class HostsFile {
    private final Path file;
    private final List<String> addresses;
    private final Map<String, String> byName = new TreeMap<>();

    /** Creates a name service in which each node begins at the first address. */
    public HostsFile(Path file, String first, String second) {
        this.file = file;
        this.addresses = List.of(first, second);
    }

    /** Returns the option with which a JVM resolves all names in this file. */
    public String jvmOption() {
        return "-Djdk.net.hosts.file=" + file;
    }

    /** Publishes the host name of a node at the first address, and returns the name. */
    String add(String node) {
        publish(node, addresses.get(0));
        return name(node);
    }

    /** Returns the address that a node does not have now. */
    String otherAddress(String node) {
        return addresses.get(1 - addresses.indexOf(byName.get(name(node))));
    }

    void publish(String node, String address) {
        byName.put(name(node), address);
        String text = byName.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
                .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
        try {
            Files.move(
                    Files.writeString(file.resolveSibling("next-hosts"), text), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    private static String name(String node) {
        return node + ".invalid";
    }
}
