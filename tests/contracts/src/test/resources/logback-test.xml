<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Three nodes and their clients in one process: what they say at INFO is noise until something fails. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>

  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20}: %msg%n</pattern>
    </encoder>
  </appender>

  <logger name="io.holdfast" level="${holdfast.log:-WARN}"/>
  <logger name="org.apache.ratis" level="ERROR"/>
  <!-- What reaches a node while it is being stopped -->
  <logger name="org.apache.ratis.server.RaftServer" level="OFF"/>
  <logger name="io.grpc" level="ERROR"/>

  <root level="WARN">
    <appender-ref ref="console"/>
  </root>
</configuration>
