// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.common.collect.Maps;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Command or query of the protocol at a path, such as {@code dict/put}. The routes follow from the descriptors.
 *
 * @param outer the field of Command or Query
 * @param operation the field within the message of the kind; {@code outer} if the route belongs to no kind
 * @param kind the field of Parameters; null if the route belongs to no kind
 */
record Route(
        String path,
        FieldDescriptor outer,
        FieldDescriptor operation,
        @Nullable FieldDescriptor kind) {
    /** Routes by their paths below {@code /v1/}. */
    static final Map<String, Route> ALL = all();

    private static Map<String, Route> all() {
        List<Route> routes = new ArrayList<>();
        for (Descriptor request : List.of(Command.getDescriptor(), Query.getDescriptor())) {
            for (FieldDescriptor kind : choices(Parameters.getDescriptor())) {
                FieldDescriptor outer =
                        request.findFieldByName(kind.getName().contains("lock") ? "lock" : kind.getName());
                if (outer != null) {
                    choices(outer.getMessageType())
                            .forEach(operation -> routes.add(new Route(
                                    (kind.getName() + "/" + operation.getName()).replace('_', '-'),
                                    outer,
                                    operation,
                                    kind)));
                }
            }
            for (FieldDescriptor outer : choices(request)) {
                if (outer.getName().matches("open|delete|expire|create|retain|drop|inspect|names")) {
                    routes.add(new Route("objects/" + outer.getName(), outer, outer, null));
                } else if (outer.getName().equals("transaction")) {
                    routes.add(new Route(outer.getName(), outer, outer, null));
                }
            }
        }
        return Maps.uniqueIndex(routes, Route::path);
    }

    private static List<FieldDescriptor> choices(Descriptor message) {
        return message.getRealOneofs().get(0).getFields();
    }

    boolean isCommand() {
        return outer.getContainingType().equals(Command.getDescriptor());
    }

    /** Returns the fields of the kind's message that apply to all its operations, without the id. */
    List<FieldDescriptor> commonFields() {
        List<FieldDescriptor> common = new ArrayList<>();
        for (FieldDescriptor field : outer.getMessageType().getFields()) {
            if (kind != null && field.getNumber() != 1 && field.getRealContainingOneof() == null) {
                common.add(field);
            }
        }
        return common;
    }

    /** Returns whether the operation does nothing but wait, so that a default timeout of 0 would be of no use. */
    boolean onlyWaits() {
        return operation.getName().contains("wait") || operation.getName().equals("join");
    }

    boolean mayWait() {
        return onlyWaits() || operation.getMessageType().findFieldByName("timeout_nanos") != null;
    }

    /** Returns whether the field {@code hold} also selects the object. */
    boolean actsOnHold() {
        return operation.getMessageType().findFieldByName("token") != null;
    }
}
