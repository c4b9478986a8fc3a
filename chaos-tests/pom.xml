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

  <artifactId>holdfast-chaos-tests</artifactId>
  <name>Holdfast: chaos tests</name>
  <description>Real clusters of processes, faults, workloads, histories, checkers, report</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <!-- A test of package bounds that is named without -Pnightly uses smaller sizes. -->
    <bounds.sizes>small</bounds.sizes>
    <test.forks>2</test.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-server</artifactId>
    </dependency>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-client</artifactId>
    </dependency>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-protocol</artifactId>
    </dependency>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-tls</artifactId>
    </dependency>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-patches</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.hdrhistogram</groupId>
      <artifactId>HdrHistogram</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.errorprone</groupId>
      <artifactId>error_prone_annotations</artifactId>
    </dependency>
    <dependency>
      <groupId>io.holdfast</groupId>
      <artifactId>holdfast-test-cluster</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- Red gates patch and compile these sources when they run. -->
      <resource>
        <directory>../server/src/main/java</directory>
        <targetPath>node-sources</targetPath>
      </resource>
      <resource>
        <directory>../statemachine/src/main/java</directory>
        <targetPath>node-sources</targetPath>
      </resource>
      <resource>
        <directory>../client/src/main/java</directory>
        <targetPath>node-sources</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <holdfast.sizes>${bounds.sizes}</holdfast.sizes>
            <!-- ReleaseBuild builds the last release with the same Maven. -->
            <build.maven.home>${maven.home}</build.maven.home>
            <build.maven.repository>${settings.localRepository}</build.maven.repository>
            <build.maven.settings>${session.request.userSettingsFile.absolutePath}</build.maven.settings>
            <!-- The text before the value makes it a string; Failsafe cannot pass a boolean. -->
            <build.maven.mode>offline=${settings.offline}</build.maven.mode>
          </systemPropertyVariables>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- These dependencies only order the modules: two cores are too few for the clusters of two of them. -->
    <profile>
      <id>slow</id>
      <dependencies>
        <dependency>
          <groupId>io.holdfast</groupId>
          <artifactId>holdfast-contract-tests</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>nightly</id>
      <dependencies>
        <dependency>
          <groupId>io.holdfast</groupId>
          <artifactId>holdfast-contract-tests</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.holdfast</groupId>
          <artifactId>holdfast-spring-example</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <properties>
        <bounds.sizes>full</bounds.sizes>
        <!-- These tests limit the pauses of nodes, so no other cluster may run beside them. -->
        <test.forks>1</test.forks>
      </properties>
    </profile>
  </profiles>
</project>
