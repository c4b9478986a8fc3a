// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.server.remote.CommandFailedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Deletes an object or one of its elements. */
@Command(
        name = "delete",
        description =
                "Deletes the name of an object, or with a KEY an element of a dict, namespace or list. Ends with 1 if there is none.")
public final class DeleteCommand extends ObjectSubcommand {
    @Parameters(index = "1", paramLabel = "KEY", arity = "0..1", description = "A key, an attribute or an index.")
    private @Nullable String key;

    @Override
    int run(HoldfastClient client) {
        if (key != null) {
            deleteElement(client, client.inspect(name), key);
        } else if (!client.delete(name)) {
            throw new CommandFailedException("No object has the name '" + name + "'.");
        }
        return print("", Map.of("name", name));
    }

    private void deleteElement(HoldfastClient client, ObjectInfo found, String at) {
        switch (KeyedKind.of(found.object().kind())) {
            case DICT -> {
                if (!dict(client).keySet().remove(at)) {
                    throw new CommandFailedException("'" + name + "' has no key '" + at + "'");
                }
            }
            case NAMESPACE -> client.namespace(name).delete(at);
            case LIST -> client.list(name).remove(ValueOption.index(at));
            case ARRAY, NONE -> throw wrongKind(found, "a dict, namespace or list for a KEY");
        }
    }
}
