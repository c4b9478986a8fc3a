<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- A node's log: one line per event, to standard output, or, with -Dholdfast.log.to=file -Dholdfast.log=FILE, to that
     file. -->
<configuration>
  <!-- Messages contain names that users choose, so control characters become '?'. -->
  <property name="line" value="%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{20}: %replace(%replace(%replace(%msg%n%ex){'\s+\z', ''}){'\R\s*', ' | '}){'[\x00-\x1F\x7F-\x9F\u2028-\u202E\u2066-\u2069]', '?'}%nopex%n"/>

  <!-- Defines the appender 'out'. -->
  <include resource="io/holdfast/conf/logback-to-${holdfast.log.to:-console}.xml"/>

  <logger name="io.holdfast" level="INFO"/>
  <logger name="org.apache.ratis" level="WARN"/>
  <logger name="io.grpc" level="WARN"/>
  <!-- These warn of each malformed frame. At DEBUG, the handlers log all frames, and so the credentials of callers. -->
  <logger name="io.grpc.netty.shaded.io.netty.channel.DefaultChannelPipeline" level="ERROR"/>
  <logger name="io.grpc.netty.shaded.io.grpc.netty.NettyServerStream" level="ERROR"/>
  <logger name="io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler" level="ERROR"/>
  <logger name="io.grpc.netty.shaded.io.grpc.netty.NettyClientHandler" level="WARN"/>

  <root level="WARN">
    <appender-ref ref="out"/>
  </root>
</configuration>
