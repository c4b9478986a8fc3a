// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import io.holdfast.bench.driver.DriverMain;
import java.io.IOException;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Process that runs {@link FleetClient}s on one thread. */
public final class SimulatedFleet {
    private static final long TICK_MILLIS = 10;

    /** Timers between two polls of the sockets. A client must not time out because the others keep the thread busy. */
    private static final int TIMERS_PER_POLL = 32;

    private SimulatedFleet() {}

    /** Serves a comparison. The arguments are the addresses of the nodes, and the most second connections. */
    public static void main(String[] arguments) throws IOException {
        List<String> addresses = List.of(arguments[0].split(",", -1));
        int secondConnections = Integer.parseInt(arguments[1]);
        List<FleetClient> clients = new CopyOnWriteArrayList<>();
        Selector selector = Selector.open();
        Refusals refusals = new Refusals();
        Thread requests = new Thread(() -> DriverMain.serve(() -> {
            int number = clients.size();
            FleetClient client =
                    new FleetClient(Host.of(selector, refusals, number), addresses, number, number < secondConnections);
            clients.add(client);
            client.awaitSession();
            return client;
        }));
        requests.setDaemon(true); // a failure of the loop ends the process
        requests.start();
        while (requests.isAlive()) {
            turn(selector, clients);
        }
    }

    /** Runs the timers that are due, and serves the sockets until the next tick. */
    static void turn(Selector selector, List<FleetClient> clients) throws IOException {
        long now = FleetClient.millis();
        int fired = 0;
        for (FleetClient client : clients) {
            if (client.isDue(now)) {
                client.timer();
                if (++fired % TIMERS_PER_POLL == 0) {
                    selector.selectNow(PlainSocket::serve);
                }
            }
        }
        do {
            selector.select(PlainSocket::serve, TICK_MILLIS);
        } while (FleetClient.millis() - now < TICK_MILLIS);
    }
}
