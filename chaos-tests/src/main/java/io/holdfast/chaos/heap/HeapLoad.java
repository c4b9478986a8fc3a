// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import io.holdfast.chaos.heap.load.Manner;
import java.util.ArrayList;
import java.util.List;

/**
 * The clients of a run.
 *
 * @param groups the clients of each process, in the order in which the processes start
 */
public record HeapLoad(List<Group> groups) {
    private static final int CLIENTS_IN_PROCESS = 30;

    /** Clients of one manner, in a process of their own. */
    public record Group(Manner manner, int clients) {}

    public HeapLoad {
        groups = List.copyOf(groups);
    }

    /** Returns a load of about so many clients, as a cluster in use might have them: most of them are steady. */
    public static HeapLoad mixed(int clients) {
        List<Group> groups = new ArrayList<>(of(Manner.STEADY, clients * 6 / 10).groups());
        groups.add(new Group(Manner.HOARDING, Math.max(1, clients / 10)));
        groups.add(new Group(Manner.HOARDING, Math.max(1, clients / 10)));
        groups.add(new Group(Manner.SLOW, Math.max(2, clients / 20)));
        groups.add(new Group(Manner.GREEDY, Math.max(1, clients / 50)));
        groups.add(new Group(Manner.LARGE, Math.max(1, clients / 100)));
        return new HeapLoad(groups);
    }

    /** Returns a load of clients of one manner alone. */
    public static HeapLoad of(Manner manner, int clients) {
        List<Group> groups = new ArrayList<>();
        for (int left = clients; left > 0; left -= CLIENTS_IN_PROCESS) {
            groups.add(new Group(manner, Math.min(left, CLIENTS_IN_PROCESS)));
        }
        return new HeapLoad(groups);
    }

    /**
     * Returns whether there are clients of several manners. Only such clients are killed or frozen.
     */
    boolean isMixed() {
        return groups.stream().map(Group::manner).distinct().count() > 1;
    }

    boolean has(Manner manner) {
        return groups.stream().anyMatch(group -> group.manner() == manner);
    }
}
