// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import java.io.File;
import java.nio.file.Path;

/** The Java API of the artifacts that the bill of materials lists. */
final class JavaApi {
    private JavaApi() {}

    static Facts describe() {
        Facts facts = new Facts();
        for (String module : Sources.find("bom/pom.xml", "<artifactId>holdfast-(?!parent|bom)([\\w-]+)<")) {
            String artifact = "artifact holdfast-" + module;
            facts.add(artifact, "is in holdfast-bom");
            Sources.find(module + "/pom.xml", "<Automatic-Module-Name>(.+)</")
                    .forEach(name -> facts.add(artifact, "is the module " + name));
            // The sources name the classes, because the jar of the client also contains its libraries.
            String folder = module + "/src/main/java";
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
            throw new AssertionError(name + " is not found; add its artifact to compatibility/pom.xml", e);
        }
    }
}
