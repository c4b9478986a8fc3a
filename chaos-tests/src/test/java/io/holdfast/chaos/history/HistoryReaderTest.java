// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the reader joins records, also those of a process that was killed. */
class HistoryReaderTest {

    @TempDir
    private Path folder;

    @Test
    void completion_isJoinedWithItsInvocation() throws IOException {
        try (HistoryFile file = new HistoryFile(folder, "p1")) {
            Recorder recorder = new Recorder(file, "p1.0.value", () -> 7);
            recorder.complete(
                    recorder.invoke("value/x", "cas", List.of(1L, -2L)), RecordType.OK, List.of(1L), "a\tb\nc");
        }

        Operation call = read(Long.MAX_VALUE);

        assertThat(call)
                .isEqualTo(new Operation(
                        "p1.0.value",
                        7,
                        "value/x",
                        "cas",
                        List.of(1L, -2L),
                        RecordType.OK,
                        List.of(1L),
                        0,
                        call.end(),
                        "a\tb\nc"));
    }

    @Test
    void callOfAKilledProcess_isOpenUntilTheExit_andThenUnknown() throws IOException {
        Files.writeString(folder.resolve("p1.tsv"), "10\t1\tINVOKE\tp1\t7\tvalue/x\tread\t\t\n15\t1\tOK\tp");
        Files.writeString(folder.resolve("run.tsv"), "20\t1\tNOTE\trun\t0\trun/exit\tp1\t2\t\n");

        assertThat(read(19).type()).isEqualTo(RecordType.INVOKE);
        assertThat(read(20).type()).isEqualTo(RecordType.INFO);
        assertThat(read(20).end()).isEqualTo(10);
    }

    private Operation read(long until) throws IOException {
        return HistoryReader.read(folder, until).calls().get(0);
    }
}
