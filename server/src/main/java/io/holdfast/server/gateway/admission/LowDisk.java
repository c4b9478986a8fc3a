// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

/**
 * Member whose free space is below its {@code disk.low}, or too small for a compaction.
 *
 * @param isVeryLow whether it is below twice its {@code disk.critical}, or too small for a compaction
 */
public record LowDisk(String node, boolean isVeryLow) {}
