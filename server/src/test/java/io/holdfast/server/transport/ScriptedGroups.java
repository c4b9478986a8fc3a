// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Creates the groups of a test class. They close in the background, while the next test runs. */
public final class ScriptedGroups implements AfterEachCallback, AfterAllCallback {
    private final List<ScriptedGroup> open = new ArrayList<>();
    private final List<FutureTask<Void>> closing = new ArrayList<>();

    /** Returns a group that has not started. It closes after the test. */
    public ScriptedGroup create(RaftProperties settings) throws IOException {
        ScriptedGroup group =
                new ScriptedGroup(Files.createTempDirectory("ratis").toRealPath(), settings);
        open.add(group);
        return group;
    }

    /** Returns such a group with small buffers, and chunks of 1 MiB. */
    ScriptedGroup create() throws IOException {
        RaftProperties settings = new RaftProperties();
        RaftServerConfigKeys.Log.setLogMetadataEnabled(settings, false);
        RaftServerConfigKeys.Log.setPreallocatedSize(settings, SizeInBytes.valueOf("4KB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(settings, SizeInBytes.valueOf("2MB"));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(settings, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(settings, SizeInBytes.valueOf("1MB"));
        return create(settings);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        for (ScriptedGroup group : open) {
            FutureTask<Void> task = new FutureTask<>(() -> {
                group.close();
                return null;
            });
            closing.add(task);
            new Thread(task).start();
        }
        open.clear();
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        for (FutureTask<Void> task : closing) {
            task.get(ScriptedGroup.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
