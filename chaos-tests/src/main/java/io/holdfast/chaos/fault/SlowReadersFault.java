// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.heap.load.SilentStream;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.util.ArrayList;
import java.util.List;

/** Clients that would fill the leader's memory. */
final class SlowReadersFault implements Fault {

    @Override
    public String description() {
        return "Lets eight sessions request 70 MB each without reading the answers.";
    }

    @Override
    public Capability needs() {
        return Capability.CLIENTS;
    }

    @Override
    public Evidence inject(Testbed bed) throws InterruptedException {
        List<SilentStream> streams = new ArrayList<>();
        try (HoldfastClient client = bed.connect()) {
            SharedDict<Long, byte[]> dict = client.newDict(Long.class, byte[].class);
            dict.put(1L, new byte[1_000_000]);
            String leader = SessionStormFault.leaderAddress(bed);
            int readers = 0;
            for (int i = 0; i < 8; i++) {
                streams.add(new SilentStream(leader));
                readers += streams.get(i).isWelcome() ? 1 : 0;
                streams.get(i).ask(dict.id(), 70);
            }
            bed.endure();
            return Evidence.count(readers, "sessions did not read their answers");
        } finally {
            streams.forEach(SilentStream::close);
        }
    }
}
