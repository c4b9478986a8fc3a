// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Calls of all callers of a driver process, and the further clients that they need. Not thread-safe. */
final class Calls {
    /** Maximum number of watching clients. With only one, its library could serve all watchers from one event. */
    private static final int WATCHING_CLIENTS = 10;

    /** Number of clients of a fleet that connect or register at the same time. */
    private static final int STARTING_CLIENTS = 32;

    private final Callable<Driver> connect;
    private final Driver driver;
    private final List<Driver> further = new ArrayList<>();
    private final Map<Operation, List<Driver.Call>> opened = new EnumMap<>(Operation.class);
    private final Map<Operation, List<Driver.Call>> openedApart = new EnumMap<>(Operation.class);
    private final Map<Operation, Watchers> watchers = new EnumMap<>(Operation.class);
    private boolean isFollowed;

    Calls(Callable<Driver> connect) throws Exception {
        this.connect = connect;
        this.driver = connect.call();
    }

    /** Returns the client of all callers. */
    Driver driver() {
        return driver;
    }

    /** Returns one call for each caller. Later windows get the same calls. */
    List<Driver.Call> of(Operation operation, int callers) throws Exception {
        List<Driver.Call> calls = opened.computeIfAbsent(operation, absent -> new ArrayList<>());
        while (calls.size() < callers) {
            calls.add(open(operation, name(operation, calls.size())));
        }
        return calls.subList(0, callers);
    }

    /** Returns calls like {@link #of}, but each caller has its own client, and all share one queue. */
    List<Driver.Call> apart(Operation operation, int callers) throws Exception {
        List<Driver.Call> calls = openedApart.computeIfAbsent(operation, absent -> new ArrayList<>());
        for (int i = calls.size(); i < callers; i++) {
            Driver client = i == 0 ? driver : further(i).get(i - 1);
            calls.add(client.open(operation, name(operation, operation == Operation.QUEUE ? 0 : i)));
        }
        return calls.subList(0, callers);
    }

    private static String name(Operation operation, int caller) {
        return operation + "-" + (operation.isContended() || operation == Operation.RANDOM ? 0 : caller);
    }

    private Driver.Call open(Operation operation, String name) throws Exception {
        return switch (operation) {
            case WATCHED -> {
                Driver.Call put = driver.open(Operation.PUT, name);
                further(1).get(0).watch(name, value -> {});
                yield put;
            }
            case FOLLOWED -> {
                if (!isFollowed) {
                    further(1).get(0).follow(operation + "-");
                    isFollowed = true;
                }
                yield driver.open(Operation.PUT, name);
            }
            case WATCH -> watchers(operation, name, 1).newCall();
            case WATCH100 -> watchers(operation, name, 100).newCall();
            case FANOUT -> watchers(operation, name, 1_000).newCall();
            case HANDOVER -> handover(List.of(driver, further(1).get(0)), name);
            default -> driver.open(operation, name);
        };
    }

    private Watchers watchers(Operation operation, String name, int count) throws Exception {
        Watchers all = watchers.get(operation);
        if (all == null) {
            all = new Watchers(driver, further(Math.min(count, WATCHING_CLIENTS)), name, count);
            watchers.put(operation, all);
        }
        return all;
    }

    /** Returns that many clients, and connects the missing ones. */
    List<Driver> clients(int count) throws Exception {
        further.addAll(runAll(Collections.nCopies(Math.max(0, count - 1 - further.size()), connect)));
        List<Driver> all = new ArrayList<>(further(count - 1));
        all.add(driver);
        return all;
    }

    /** Gives that many clients a registration each. */
    void register(int count) throws Exception {
        runAll(clients(count).stream()
                .map(each -> Executors.callable(() -> each.register("client-" + each.session())))
                .toList());
    }

    private static <T> List<T> runAll(List<Callable<T>> tasks) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(STARTING_CLIENTS);
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result : threads.invokeAll(tasks)) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdown();
        }
    }

    private List<Driver> further(int count) throws Exception {
        while (further.size() < count) {
            further.add(connect.call());
        }
        return further.subList(0, count);
    }

    /** Returns a call in which the other client begins to campaign, the leader resigns, and the other is elected. */
    private static Driver.Call handover(List<Driver> clients, String name) throws Exception {
        Driver.Pair[] leader = {clients.get(0).campaign(name)};
        leader[0].first().run();
        int[] turn = {0};
        return () -> {
            Driver.Pair next = clients.get(++turn[0] % 2).campaign(name);
            leader[0].second().run();
            next.first().run();
            leader[0] = next;
        };
    }
}
