// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The Java API of the artifacts that the bill of materials lists. */
final class JavaApi {
    private JavaApi() {}

    static Facts describe() {
        Facts facts = new Facts();
        for (String module : Sources.find("modules/bom/pom.xml", "<artifactId>holdfast-(?!parent|bom)([\\w-]+)<")) {
            String artifact = "artifact holdfast-" + module;
            facts.add(artifact, "is in holdfast-bom");
            String home = Files.isRegularFile(Sources.ROOT.resolve(module + "/pom.xml")) ? module : "modules/" + module;
            Sources.find(home + "/pom.xml", "<Automatic-Module-Name>(.+)</")
                    .forEach(name -> facts.add(artifact, "is the module " + name));
            // The sources name the classes, because the jar of the client also contains its libraries.
            String folder = home + "/src/main/java";
            for (Path file : Sources.files(folder)) {
                String name = Sources.ROOT.resolve(folder).relativize(file).toString();
                if (name.endsWith(".java") && !name.endsWith("-info.java")) {
                    JavaType.describe(load(name.replace(".java", "").replace(File.separatorChar, '.')), facts);
                }
            }
        }
        return facts;
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, JavaApi.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new AssertionError(name + " is not found; add its artifact to tests/compatibility/pom.xml", e);
        }
    }
}
