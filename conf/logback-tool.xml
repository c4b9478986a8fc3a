<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The log of the command line: warnings, to standard error. Commands print their results themselves. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{20}: %replace(%msg){'[\x00-\x1F\x7F-\x9F\u2028-\u202E\u2066-\u2069]', '?'}%n</pattern>
    </encoder>
  </appender>

  <!-- Netty warns on a machine that has only loopback, and needs the hardware address only to name its channels. -->
  <logger name="io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <logger name="io.holdfast.client.shaded.io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil" level="ERROR"/>

  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
