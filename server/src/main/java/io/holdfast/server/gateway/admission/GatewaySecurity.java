// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import io.holdfast.server.access.Authenticator;
import io.holdfast.server.audit.AuditLog;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Parts of a node with which the gateway checks its callers.
 *
 * @param objectNames returns the name that decides the rights to an object; it is empty for an anonymous object, and
 *     null if the object is not known
 */
public record GatewaySecurity(
        Authenticator authenticator, AuditLog audit, LongFunction<@Nullable String> objectNames) {}
