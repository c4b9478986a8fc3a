// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Runs the requests on standard input, one per line. Each reply is a line of standard output that begins with {@value
 * #REPLY}. A failure ends the process.
 *
 * <ul>
 *   <li>{@code run OPERATION CALLERS MILLIS RATE} returns a {@link Window}.
 *   <li>{@code recover} returns when a put is acknowledged; see {@link Callers#recover}.
 *   <li>{@code hold NAME} acquires a lock, and never releases it.
 * </ul>
 */
public final class DriverMain {
    /** Start of a reply. Other lines are the log of a library. */
    public static final String REPLY = "= ";

    private final Driver driver;
    private final Callers callers = new Callers();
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
                Operation operation = Operation.valueOf(words[1]);
                List<Driver.Call> calls = calls(operation, Integer.parseInt(words[2]));
                long millis = Long.parseLong(words[3]);
                return callers.run(calls, operation == Operation.BARRIER, millis, Double.parseDouble(words[4]))
                        .encode();
            }
            case "recover" -> callers.recover(calls(Operation.PUT, 1).get(0));
            case "hold" ->
                ((Driver.Pair) driver.open(Operation.LOCK, words[1])).first().run();
            default -> throw new IllegalArgumentException("unknown request: " + words[0]);
        }
        return "done";
    }

    private List<Driver.Call> calls(Operation operation, int count) throws Exception {
        List<Driver.Call> calls = opened.computeIfAbsent(operation, absent -> new ArrayList<>());
        while (calls.size() < count) {
            calls.add(driver.open(operation, operation + "-" + (operation.isContended() ? 0 : calls.size())));
        }
        return calls.subList(0, count);
    }
}
