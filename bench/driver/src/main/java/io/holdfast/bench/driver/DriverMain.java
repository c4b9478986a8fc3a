// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs the requests on standard input, one per line. Each reply is a line of standard output that begins with {@value
 * #REPLY}. A failure ends the process.
 *
 * <ul>
 *   <li>{@code run OPERATION CALLERS MILLIS RATE} returns a {@link Window}.
 *   <li>{@code recover} begins a put every 10 ms, and returns when one is acknowledged.
 *   <li>{@code hold NAME} acquires a lock, and never releases it.
 * </ul>
 */
public final class DriverMain {
    /** Start of a reply. Other lines are the log of a library. */
    public static final String REPLY = "= ";

    private static final long PUT_MILLIS = 10;

    private final Driver driver;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Operation, List<Driver.Call>> opened = new EnumMap<>(Operation.class);

    private DriverMain(Driver driver) {
        this.driver = driver;
    }

    /** Connects, serves until the end of standard input, and ends the process. */
    public static void serve(Callable<Driver> connect) {
        try {
            DriverMain main = new DriverMain(connect.call());
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(REPLY + main.answer(line.split(" ", -1)));
            }
            Runtime.getRuntime().halt(0);
        } catch (Throwable e) { // threads of the client would keep the process running
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    private String answer(String[] words) throws Exception {
        switch (words[0]) {
            case "run" -> {
                return run(
                                Operation.valueOf(words[1]),
                                Integer.parseInt(words[2]),
                                Long.parseLong(words[3]),
                                Long.parseLong(words[4]))
                        .encode();
            }
            case "recover" -> recover(calls(Operation.PUT, 1).get(0));
            case "hold" ->
                ((Driver.Pair) driver.open(Operation.LOCK, words[1])).first().run();
            default -> throw new IllegalArgumentException("unknown request: " + words[0]);
        }
        return "done";
    }

    private List<Driver.Call> calls(Operation operation, int callers) throws Exception {
        List<Driver.Call> calls = opened.computeIfAbsent(operation, absent -> new ArrayList<>());
        while (calls.size() < callers) {
            calls.add(driver.open(operation, operation + "-" + (operation.isContended() ? 0 : calls.size())));
        }
        return calls.subList(0, callers);
    }

    private Window run(Operation operation, int callers, long millis, long rate) throws Exception {
        List<Driver.Call> calls = calls(operation, callers);
        CountDownLatch ready = new CountDownLatch(callers);
        CompletableFuture<LoadLoop> started = new CompletableFuture<>();
        CompletionService<Long> ended = new ExecutorCompletionService<>(threads);
        for (Driver.Call call : calls) {
            Future<Long> unused = ended.submit(() -> {
                ready.countDown();
                return started.join().run(call, operation == Operation.BARRIER);
            });
        }
        ready.await();
        started.complete(new LoadLoop(new LoadLoop.Time() {}, TimeUnit.MILLISECONDS.toNanos(millis), rate));
        LongSummaryStatistics counts = new LongSummaryStatistics();
        for (int i = 0; i < callers; i++) {
            counts.accept(ended.take().get());
        }
        return started.join().window(counts);
    }

    /** Uses a new call for each attempt, so that the result does not depend on the timeout of one call. */
    private void recover(Driver.Call put) throws InterruptedException {
        CountDownLatch acknowledged = new CountDownLatch(1);
        do {
            Future<?> unused = threads.submit(() -> {
                put.run();
                acknowledged.countDown();
                return true;
            });
        } while (!acknowledged.await(PUT_MILLIS, TimeUnit.MILLISECONDS));
    }
}
