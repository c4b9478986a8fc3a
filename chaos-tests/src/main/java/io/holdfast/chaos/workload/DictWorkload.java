// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.util.Objects;

/** Uses an entry of a dict as a register. An absent entry counts as 0. */
final class DictWorkload extends RegisterWorkload<SharedDict<String, Long>> {

    private static final String KEY = "key";

    @Override
    public String description() {
        return "Gets, puts, replaces and removes an entry of a dict.";
    }

    @Override
    SharedDict<String, Long> open(HoldfastClient client, String name) {
        return client.dict(name, String.class, Long.class);
    }

    @Override
    long read(SharedDict<String, Long> dict) {
        return Objects.requireNonNullElse(dict.get(KEY), 0L);
    }

    @Override
    void write(SharedDict<String, Long> dict, long next) {
        dict.put(KEY, next);
    }

    @Override
    void update(Worker worker, Recorded<SharedDict<String, Long>> register, long seen, long next) {
        if (seen == 0) {
            register.call("cas", dict -> dict.putIfAbsent(KEY, next) == null, seen, next);
        } else if (worker.oneIn(4)) {
            register.call("cas", dict -> dict.remove(KEY, seen), seen, 0L);
        } else {
            register.call("cas", dict -> dict.replace(KEY, seen, next), seen, next);
        }
    }
}
