// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

/** Parts of the gateway that each session stream uses. */
record StreamContext(
        Leadership leadership,
        ClusterDirectory directory,
        SessionHandshake handshake,
        KeepAliveReceiver keepAlives,
        RequestRouter router,
        Permissions permissions,
        StreamRegistry streams,
        FlowControl flow,
        GatewayMetrics metrics) {}
