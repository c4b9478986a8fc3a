// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import com.google.common.util.concurrent.MoreExecutors;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.metrics.DiskWaits;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.threads.NodeThreads;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes audit events on a thread of its own. Any user can cause refusals and accepted commands. They have their own
 * files and a smaller share of the queue, so that a flood of them displaces no administrative action. Each user
 * has a share of the queue and of the files, so that it displaces no events of others.
 *
 * <p>Safe for any thread.
 */
public final class AuditLog implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);

    private final QueueShares shares = new QueueShares();
    private final SharedAuditFile actions;
    private final SharedAuditFile refusals;
    private final SharedAuditFile objects;
    private final ThreadPoolExecutor writer;
    private final Counter refused;
    private final Counter lost;
    private final WaitTracker writes;

    /** True while the files cannot be written, so that the failure is logged once. Only the thread uses it. */
    private boolean failing;

    /** Creates the log. The first event creates its thread and its file. */
    public AuditLog(NodeConfig config, MeterRegistry metrics) {
        SecurityConfig.Audit settings = config.security().audit();
        String node = config.self().name();
        Path folder = settings.folder()
                .map(pattern -> TlsConfig.of(pattern, node))
                .orElse(config.self().data().resolve("audit"));
        this.actions = new SharedAuditFile(folder, "actions", settings);
        this.refusals = new SharedAuditFile(folder, "refusals", settings);
        this.objects = new SharedAuditFile(folder, "objects", settings);
        this.refused = Counter.builder("holdfast.access.refused")
                .description("Requests and connections that were refused for their credentials or rights")
                .register(metrics);
        this.lost = Counter.builder("holdfast.audit.lost")
                .description("Audit events that were not written")
                .register(metrics);
        this.writes = DiskWaits.register(metrics, "audit", System::nanoTime);
        this.writer = NodeThreads.single("audit-" + node); // the shares bound its queue
        writer.setRejectedExecutionHandler((task, pool) -> lost.increment());
    }

    /** Records an event with the current time. Never blocks: it counts the event as lost if the queue is full. */
    public void record(String user, String address, String action, AuditEvent.Outcome outcome, String detail) {
        add(user, new AuditEvent(Instant.now(), user, address, action, outcome, detail));
    }

    /** Records refused credentials. Anyone can name a user, so the event does not count against that user's share. */
    public void recordFailedLogin(String user, String address, String detail) {
        add("", new AuditEvent(Instant.now(), user, address, "Authenticate", AuditEvent.Outcome.REFUSED, detail));
    }

    private void add(String owner, AuditEvent event) {
        SharedAuditFile file = switch (event.outcome()) {
            case DONE, FAILED -> actions;
            case ACCEPTED, UNKNOWN -> objects;
            case REFUSED -> refusals;
        };
        if (file == refusals) {
            refused.increment();
        }
        if (shares.tryAdd(owner, file == actions)) {
            writer.execute(() -> write(file, owner, event));
        } else {
            lost.increment();
        }
    }

    /** Returns the number of refusals since the start of the node. */
    public long refusals() {
        return (long) refused.count();
    }

    private void write(SharedAuditFile file, String owner, AuditEvent event) {
        shares.remove(owner);
        WaitTracker.Wait wait = writes.begin();
        try {
            file.append(owner, event);
            failing = false;
        } catch (IOException e) {
            lost.increment();
            if (!failing) {
                LOG.error("audit log not written cause={}", e.toString());
            }
            failing = true;
        } finally {
            wait.end();
        }
    }

    /** Writes the remaining events for up to a second, and closes the files. */
    @Override
    public void close() {
        if (MoreExecutors.shutdownAndAwaitTermination(writer, Duration.ofSeconds(2))) {
            actions.close();
            refusals.close();
            objects.close();
        }
    }
}
