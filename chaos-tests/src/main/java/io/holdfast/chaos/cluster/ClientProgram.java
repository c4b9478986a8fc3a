// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Program of a {@link ClientProcess}. It prints one line for each event, and ends when its standard input closes.
 *
 * <pre>
 * task              prints
 *                   connected SESSION
 *                   state NOW             whenever the connection's state changes
 *                   failed WHY            after an unexpected error; then it ends
 * lock NAME         acquired TOKEN        once it has the lock; then it keeps it
 *                   held true|false       for every line 'held' on its input: the state of its handle
 * add NAME COUNT    added RESULT          for every addition of 1 to the value, one after the other
 *                   done COUNT GAP        when all are done; GAP: the longest time between two, in milliseconds
 * </pre>
 */
final class ClientProgram {
    private volatile @Nullable LockHandle handle;

    private ClientProgram() {}

    public static void main(String[] args) throws InterruptedException {
        ClientProgram program = new ClientProgram();
        // Do this first: the parent process may end before the client is connected.
        Thread listening = Thread.ofPlatform().name("stdin").daemon().start(program::listen);
        HoldfastClient client = ClusterClients.builder(args[0])
                .clientName(args[1])
                .ttl(Duration.ofMillis(Long.parseLong(args[2])))
                .connectTimeout(Duration.ofSeconds(60))
                .addListener((now, before) -> say("state " + now))
                .connect();
        say("connected " + client.sessionId());
        try {
            program.run(client, args);
        } catch (InterruptedException | RuntimeException | Error e) {
            say("failed " + e.toString().replace('\n', ' '));
            throw e;
        }
        listening.join();
    }

    private void run(HoldfastClient client, String[] args) throws InterruptedException {
        switch (args[3]) {
            case "lock" -> lock(client, args[4]);
            case "add" -> add(client, args[4], Integer.parseInt(args[5]));
            default -> throw new IllegalArgumentException("no such task: " + args[3]);
        }
    }

    private void lock(HoldfastClient client, String name) throws InterruptedException {
        LockHandle acquired = client.lock(name).acquire();
        handle = acquired;
        say("acquired " + acquired.token());
    }

    private static void add(HoldfastClient client, String name, int count) {
        SharedValue<Long> value = client.value(name, Typecode.INT64, 0L);
        long longest = 0;
        long last = System.nanoTime();
        for (int i = 0; i < count; i++) {
            long result = value.addAndGet(1L);
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
            say("added " + result);
        }
        say(String.format(Locale.ROOT, "done %d %d", count, TimeUnit.NANOSECONDS.toMillis(longest)));
    }

    /**
     * Reads commands from standard input. The parent process holds the other end, which closes with that process
     * however it ends.
     */
    private void listen() {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                LockHandle held = handle;
                if (line.equals("held")) {
                    say("held " + (held != null && held.isHeld()));
                }
            }
        } catch (IOException e) {
            // Treated like the end of the input.
        }
        Runtime.getRuntime().halt(0);
    }

    static synchronized void say(String line) {
        System.out.println(line);
        System.out.flush();
    }
}
