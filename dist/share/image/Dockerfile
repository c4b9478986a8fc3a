# SPDX-License-Identifier: Apache-2.0
#
# Adds the AOT cache of a node to an image with Java 25 or later. Only the JVM of the image can create it, and the Maven
# build runs no container. Later layers must not change the jars, because the JVM may run the cached classes instead.
ARG IMAGE=holdfast:latest
FROM ${IMAGE}
USER 0
# The cache fits one order of the jars. That of Java's wildcard depends on the file system of the host.
RUN jars=$(printf '%s\n' /opt/holdfast/libs/*.jar | paste -sd :) \
    && java -cp "$jars" io.holdfast.cli.Main prepare \
    && rm /opt/holdfast/libs/commands.aot \
    && printf '%s\n' "--class-path=$jars" -XX:AOTCache=/opt/holdfast/libs/node.aot '-Xlog:aot*=off' \
        -Djava.library.path=/opt/holdfast/libs/node.aot.lib >>/opt/holdfast/conf/jvm-linux.options
USER 65532:65532
