// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs the requests on standard input, one per line. Each reply is a line of standard output that begins with {@value
 * #REPLY}. A failure ends the process.
 *
 * <ul>
 *   <li>{@code run OPERATION CALLERS MILLIS RATE} returns a {@link Window}.
 *   <li>{@code apart OPERATION CALLERS MILLIS RATE} does the same with a client for each caller.
 *   <li>{@code steady MILLIS RATE} alternates a lock pair and a put, and returns their windows with a space between.
 *   <li>{@code async KEYS MILLIS} returns a window of {@link AsyncPuts} to random keys.
 *   <li>{@code fill FROM TO} does the same with one put to each key of a range.
 *   <li>{@code recover} returns when a put is acknowledged; see {@link Callers#recover}.
 *   <li>{@code hold NAME} acquires a lock, and never releases it.
 *   <li>{@code lead NAME} returns when this process is elected, and never resigns.
 *   <li>{@code connect CLIENTS} opens that many clients in all, and {@code register CLIENTS} registers each one.
 *   <li>{@code sessions CLIENTS} returns the ids of their sessions, with spaces between.
 * </ul>
 */
public final class DriverMain {
    /** Start of a reply. Other lines are the log of a library. */
    public static final String REPLY = "= ";

    private final Calls calls;
    private final Callers callers = new Callers();

    private DriverMain(Calls calls) {
        this.calls = calls;
    }

    /** Connects, serves until the end of standard input, and ends the process. */
    public static void serve(Callable<Driver> connect) {
        try {
            DriverMain main = new DriverMain(new Calls(connect));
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
            case "run", "apart" -> {
                Operation operation = Operation.valueOf(words[1]);
                int count = Integer.parseInt(words[2]);
                var all = words[0].equals("run") ? calls.of(operation, count) : calls.apart(operation, count);
                long millis = Long.parseLong(words[3]);
                return callers.run(all, operation == Operation.BARRIER, millis, Double.parseDouble(words[4]))
                        .encode();
            }
            case "steady" -> {
                var both = List.of(
                        calls.of(Operation.LOCK, 1).get(0),
                        calls.of(Operation.PUT, 1).get(0));
                long nanos = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[1]));
                LoadLoop loop = new LoadLoop(new LoadLoop.Time() {}, nanos, Double.parseDouble(words[2]));
                return loop.runInTurn(both).stream().map(Window::encode).collect(Collectors.joining(" "));
            }
            case "async" -> {
                IntStream keys = ThreadLocalRandom.current().ints(0, Integer.parseInt(words[1]));
                return AsyncPuts.run(calls.driver().asyncPut("async"), keys, Long.parseLong(words[2]))
                        .encode();
            }
            case "fill" -> {
                IntStream keys = IntStream.range(Integer.parseInt(words[1]), Integer.parseInt(words[2]));
                return AsyncPuts.run(calls.driver().asyncPut("async"), keys, Long.MAX_VALUE)
                        .encode();
            }
            case "recover" -> callers.recover(calls.of(Operation.PUT, 1).get(0));
            case "hold" ->
                ((Driver.Pair) calls.driver().open(Operation.LOCK, words[1]))
                        .first()
                        .run();
            case "lead" -> calls.driver().campaign(words[1]).first().run();
            case "connect" -> calls.clients(Integer.parseInt(words[1]));
            case "register" -> calls.register(Integer.parseInt(words[1]));
            case "sessions" -> {
                return calls.clients(Integer.parseInt(words[1])).stream()
                        .map(each -> Long.toString(each.session()))
                        .collect(Collectors.joining(" "));
            }
            default -> throw new IllegalArgumentException("unknown request: " + words[0]);
        }
        return "done";
    }
}
