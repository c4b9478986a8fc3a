// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;

/**
 * Runs the requests on standard input, one per line. Each reply is a line of standard output that begins with {@value
 * #REPLY}. A failure ends the process.
 *
 * <ul>
 *   <li>{@code run OPERATION CALLERS MILLIS RATE} returns a {@link Window}.
 *   <li>{@code recover} returns when a put is acknowledged; see {@link Callers#recover}.
 *   <li>{@code hold NAME} acquires a lock, and never releases it.
 *   <li>{@code lead NAME} returns when this process is elected, and never resigns.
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
            case "run" -> {
                Operation operation = Operation.valueOf(words[1]);
                var all = calls.of(operation, Integer.parseInt(words[2]));
                long millis = Long.parseLong(words[3]);
                return callers.run(all, operation == Operation.BARRIER, millis, Double.parseDouble(words[4]))
                        .encode();
            }
            case "recover" -> callers.recover(calls.of(Operation.PUT, 1).get(0));
            case "hold" ->
                ((Driver.Pair) calls.driver().open(Operation.LOCK, words[1]))
                        .first()
                        .run();
            case "lead" -> calls.driver().campaign(words[1]).first().run();
            default -> throw new IllegalArgumentException("unknown request: " + words[0]);
        }
        return "done";
    }
}
