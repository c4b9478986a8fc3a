// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.StandardStreams;
import io.holdfast.cli.common.Subcommand;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.BackupHeader;
import io.holdfast.protocol.v1.BackupRequest;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes and verifies backups. */
@Command(
        name = "backup",
        description = {
            "Writes the state of the cluster at one instant to a file.",
            "The cluster continues to serve. An existing file is replaced only by a complete and verified backup."
        },
        subcommands = BackupCommand.Verify.class)
public final class BackupCommand extends ClusterSubcommand {
    private static final Duration BACKUP_PATIENCE = Duration.ofHours(6);

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The file to write, or - for standard output.")
    private @Nullable Path file;

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            description =
                    "The node that sends the state, even without a leader. Default: a follower that is ready, or else the leader.")
    private String node = "";

    @Override
    public Integer call() {
        Path target = file;
        if (target == null) {
            throw usage("name the file to write");
        }
        if (StandardStreams.areNamedBy(target) && StandardStreams.isOutputTerminal()) {
            throw usage("standard output is a terminal; redirect it, or name a file");
        }
        try (ClusterConnection cluster = connect()) {
            if (node.isEmpty()) {
                cluster.leader(PATIENCE); // waits for an election
            }
            ClusterReport report = new ClusterReport(cluster.views(), Optional.empty());
            BackupRequest.Builder request = BackupRequest.newBuilder();
            report.leader()
                    .ifPresentOrElse(
                            leader -> request.setMinIndex(leader.getCommittedIndex()),
                            () -> warn("no leader responds, so the backup may lack acknowledged changes"));
            BackupFile.Summary summary = cluster.member(node.isEmpty() ? source(report) : node)
                    .call(BACKUP_PATIENCE, admin -> save(admin.backup(request.build()), target));
            if (StandardStreams.areNamedBy(target)) {
                text(target, summary).lines().forEach(this::warn);
                return ExitCode.OK;
            }
            return print(text(target, summary), data(summary));
        }
    }

    private static String source(ClusterReport report) {
        return report.voters().stream()
                .filter(MemberView::ready)
                .min(Comparator.comparing(MemberView::serves))
                .orElseThrow(() -> new CommandFailedException(ClusterConnection.noLeader(report.views())))
                .name();
    }

    private static BackupFile.Summary save(Iterator<BackupChunk> chunks, Path target) {
        try {
            if (!StandardStreams.areNamedBy(target)) {
                return BackupFile.save(chunks, target);
            }
            BackupFile.Summary summary = BackupFile.send(chunks, StandardStreams.output());
            if (StandardStreams.output().checkError()) {
                throw new CommandFailedException("the backup cannot be written to standard output");
            }
            return summary;
        } catch (IOException e) {
            throw new CommandFailedException(
                    target + " was not written (" + e + "); check its folder and the free space", e);
        }
    }

    private static String text(Path file, BackupFile.Summary summary) {
        BackupHeader header = summary.header();
        return "%s is complete: %d rows of the cluster '%s' (%s) at index %d, from %s at %s%nSHA-256 of the content: %s"
                .formatted(
                        StandardStreams.areNamedBy(file) ? "the backup" : file,
                        summary.rows(),
                        header.getCluster(),
                        header.getClusterId(),
                        header.getIndex(),
                        header.getNode(),
                        header.getTime(),
                        summary.sha256());
    }

    private static Object data(BackupFile.Summary summary) {
        return Map.of("backup", summary.header(), "rows", summary.rows(), "sha256", summary.sha256());
    }

    @Command(name = "verify", description = "Checks the checksum of a backup, and describes it. Needs no cluster.")
    static final class Verify extends Subcommand {
        @Parameters(paramLabel = "FILE", description = "The backup, or - for standard input.")
        private Path file = Path.of("");

        @Override
        public Integer call() throws IOException {
            BackupFile.Summary summary = BackupFile.read(file, rows -> {});
            return print(text(file, summary), data(summary));
        }
    }
}
