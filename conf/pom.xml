<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.holdfast</groupId>
    <artifactId>holdfast-parent</artifactId>
    <version>0.4.0</version>
  </parent>

  <artifactId>holdfast-conf</artifactId>
  <name>Holdfast: configuration</name>
  <description>The default node and cluster configuration, and logging configuration</description>

  <build>
    <resources>
      <!-- People look for these files in conf/ itself; nodes find them on the class path, wherever they are started. -->
      <resource>
        <directory>${project.basedir}</directory>
        <includes>
          <include>holdfast.yaml</include>
          <include>*.options</include>
          <include>logback-*.xml</include>
        </includes>
        <targetPath>io/holdfast/conf</targetPath>
      </resource>
    </resources>
  </build>

  <profiles>
    <!-- Maven Central requires a Javadoc jar. This module has no classes; its files explain themselves. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>documentation</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
