<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- The log of the tests of all modules. Without it, Logback would print every frame of gRPC and Ratis, which takes
     longer than the tests. -->
<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20}: %msg%n%ex{6}</pattern>
    </encoder>
  </appender>

  <logger name="io.holdfast" level="WARN"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <logger name="io.holdfast.embedded.shaded.org.apache.ratis" level="ERROR"/>

  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
