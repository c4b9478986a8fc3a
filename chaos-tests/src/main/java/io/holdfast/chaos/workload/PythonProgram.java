// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.SystemCommand;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Python counterpart of {@link WorkloadProgram}. Its sources are resources of this package.
 *
 * @param command the interpreter and the script
 * @param workloads the workloads of the run that it has
 */
public record PythonProgram(List<String> command, List<String> workloads) {
    private static final List<String> FILES =
            List.of("program.py", "history.py", "worker.py", "containers.py", "synchronizers.py");

    /**
     * Copies the sources into a new folder, and checks that the interpreter can run them.
     *
     * @throws ClusterFaultException if it cannot, or if the program has none of the workloads
     */
    public static PythonProgram prepare(String interpreter, Path folder, List<String> wanted) throws IOException {
        Files.createDirectories(folder);
        for (String file : FILES) {
            try (InputStream source = Objects.requireNonNull(PythonProgram.class.getResourceAsStream(file))) {
                Files.copy(source, folder.resolve(file));
            }
        }
        List<String> command = List.of(interpreter, folder.resolve("program.py").toString());
        List<String> offered;
        try {
            offered = List.of(SystemCommand.run(command.toArray(String[]::new)).split("\\s+"));
        } catch (IOException e) {
            throw new ClusterFaultException(
                    "--python needs an interpreter with the package holdfast-client. " + e.getMessage(), e);
        }
        List<String> workloads = wanted.stream().filter(offered::contains).toList();
        if (workloads.isEmpty()) {
            throw new ClusterFaultException("--python needs one of these workloads: " + String.join(", ", offered));
        }
        return new PythonProgram(command, workloads);
    }
}
