// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.testbed;

/** Requirement of a fault. A run prepares only the capabilities that its faults need, because each one costs time. */
public enum Capability {
    /** Client processes, which every run has. */
    CLIENTS,
    /** Processes and data folders of the nodes. */
    NODES,
    /** Proxies between all parties. */
    PROXIES,
    /** Proxies that the nodes reach by host names. */
    NAMES,
    /** Libraries that intercept the system calls of the nodes. */
    LIBRARIES,
    /** A network namespace for each node. */
    NAMESPACES
}
