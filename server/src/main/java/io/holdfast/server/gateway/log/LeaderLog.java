// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

/** Parts through which a leader appends requests to its log, and confirms that it still leads. */
public record LeaderLog(
        Leadership leadership, Batcher batcher, Confirmations confirmations, OperatorRequests operators) {}
