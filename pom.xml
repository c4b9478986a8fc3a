<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>io.holdfast</groupId>
  <artifactId>holdfast-parent</artifactId>
  <version>0.4.0</version>
  <packaging>pom</packaging>

  <name>Holdfast</name>
  <description>Locks, barriers, queues and shared data that outlive the process and the machine that held them</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <comments>The full text is in the file LICENSE</comments>
    </license>
  </licenses>
  <developers>
    <developer>
      <name>The Holdfast contributors</name>
    </developer>
  </developers>

  <modules>
    <module>tests/source-checks</module>
    <module>protocol</module>
    <module>tls</module>
    <module>tests/patches</module>
    <module>statemachine</module>
    <module>conf</module>
    <module>server</module>
    <module>client</module>
    <module>modules/test-cluster</module>
    <module>examples</module>
    <module>tests/contracts</module>
    <module>cli</module>
    <module>modules/embedded</module>
    <module>chaos-tests</module>
    <module>bench/driver</module>
    <module>bench</module>
    <module>modules/jackson</module>
    <module>modules/telemetry</module>
    <module>modules/shedlock</module>
    <module>modules/spring-integration</module>
    <module>modules/spring-boot-starter</module>
    <module>examples/spring</module>
    <module>tests/spring-boot-3</module>
    <module>tests/spring-boot-4</module>
    <module>modules/bom</module>
    <module>tests/compatibility</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>
    <!-- The same sources give the same bytes: every entry of every jar carries this time. -->
    <project.build.outputTimestamp>2026-11-22T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>17</maven.compiler.release>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <lint>all,-processing</lint>

    <!-- Libraries of nodes and clients -->
    <ratis.version>3.3.0</ratis.version>
    <rocksdbjni.version>11.8.1</rocksdbjni.version>
    <!-- protobuf-java and protoc: generated code and runtime must be of one version -->
    <protobuf.version>4.36.2</protobuf.version>
    <grpc.version>1.85.1</grpc.version>
    <!-- Its protoc plugin. Versions 1.84 and 1.85 have no binary for linux-x86_64;
         stubs made by an older plugin work with a newer grpc-java, not the other way round. -->
    <protoc-gen-grpc-java.version>1.83.1</protoc-gen-grpc-java.version>
    <guava.version>33.8.0-jre</guava.version>
    <jackson.version>2.22.4</jackson.version>
    <picocli.version>4.7.7</picocli.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <slf4j.version>2.0.20</slf4j.version>
    <logback.version>1.6.6</logback.version>
    <micrometer.version>1.17.2</micrometer.version>
    <preact.version>10.26.4</preact.version>
    <uplot.version>1.6.30</uplot.version>
    <opentelemetry.version>1.69.1</opentelemetry.version>
    <gson.version>2.14.0</gson.version>
    <h2.version>2.3.232</h2.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <jspecify.version>1.0.1</jspecify.version>
    <errorprone-annotations.version>2.52.0</errorprone-annotations.version>

    <!-- The two generations of Spring and ShedLock that the modules work with -->
    <spring-boot-3.version>3.5.16</spring-boot-3.version>
    <spring-boot-4.version>4.2.1</spring-boot-4.version>
    <spring-integration-6.version>6.5.10</spring-integration-6.version>
    <spring-integration-7.version>7.2.1</spring-integration-7.version>
    <shedlock-6.version>6.6.1</shedlock-6.version>
    <shedlock-7.version>7.10.1</shedlock-7.version>

    <!-- Libraries of tests -->
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.0</archunit.version>
    <selenium.version>4.55.0</selenium.version>
    <jmh.version>1.37</jmh.version>
    <ap-loader.version>4.5-13</ap-loader.version>
    <apiguardian.version>1.1.2</apiguardian.version>

    <!-- Systems that `bin/holdfast bench` compares with. Later versions of Hazelcast have no free CP subsystem. -->
    <zookeeper.version>3.9.5</zookeeper.version>
    <curator.version>5.9.0</curator.version>
    <snappy.version>1.1.10.5</snappy.version>
    <dropwizard-metrics.version>4.2.25</dropwizard-metrics.version>
    <jetcd.version>0.8.7</jetcd.version>
    <hazelcast.version>5.4.0</hazelcast.version>
    <redisson.version>4.7.0</redisson.version>
    <jgroups-raft.version>1.1.4.Final</jgroups-raft.version>

    <!-- The checks. Error Prone 2.42.0 is the last that runs on JDK 17. -->
    <errorprone.version>2.42.0</errorprone.version>
    <!-- 0.14.2 and later refuse JSpecify mode on JDK 17 before 17.0.19. -->
    <nullaway.version>0.14.1</nullaway.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>

    <!-- Maven plugins, each in the last version that runs with Maven 3.8.7. -->
    <maven-clean-plugin.version>3.5.0</maven-clean-plugin.version>
    <maven-resources-plugin.version>3.5.0</maven-resources-plugin.version>
    <maven-compiler-plugin.version>3.16.0</maven-compiler-plugin.version>
    <maven-surefire-plugin.version>3.6.1</maven-surefire-plugin.version>
    <maven-jar-plugin.version>3.5.1</maven-jar-plugin.version>
    <maven-install-plugin.version>3.2.0</maven-install-plugin.version>
    <maven-deploy-plugin.version>3.2.0</maven-deploy-plugin.version>
    <maven-dependency-plugin.version>3.11.0</maven-dependency-plugin.version>
    <maven-enforcer-plugin.version>3.7.0</maven-enforcer-plugin.version>
    <protobuf-maven-plugin.version>3.10.3</protobuf-maven-plugin.version>
    <spotless-maven-plugin.version>3.11.0</spotless-maven-plugin.version>
    <jacoco-maven-plugin.version>0.8.16</jacoco-maven-plugin.version>
    <maven-source-plugin.version>3.4.0</maven-source-plugin.version>
    <maven-javadoc-plugin.version>3.12.0</maven-javadoc-plugin.version>
    <maven-gpg-plugin.version>3.2.8</maven-gpg-plugin.version>
    <flatten-maven-plugin.version>1.8.0</flatten-maven-plugin.version>
    <maven-shade-plugin.version>3.6.2</maven-shade-plugin.version>
    <maven-assembly-plugin.version>3.8.0</maven-assembly-plugin.version>
    <cyclonedx-maven-plugin.version>2.9.3</cyclonedx-maven-plugin.version>
    <exec-maven-plugin.version>3.6.4</exec-maven-plugin.version>
    <license-maven-plugin.version>2.7.1</license-maven-plugin.version>
    <asciidoctor-maven-plugin.version>3.1.1</asciidoctor-maven-plugin.version>
    <git-commit-id-maven-plugin.version>9.2.0</git-commit-id-maven-plugin.version>
    <jib-maven-plugin.version>3.5.2</jib-maven-plugin.version>

    <!-- Options that the profile 'coverage' adds to the JVMs of tests. -->
    <coverage.options/>

    <!-- Most tests end before the second JIT compiler has saved the time that it takes. -->
    <test.jit>-XX:TieredStopAtLevel=1</test.jit>

    <!-- The first tier of tests, as JUnit's tag expressions; docs/testing.md explains the tiers. -->
    <unit.tags>!(slow | nightly)</unit.tags>
    <it.tags>smoke</it.tags>

    <!-- Number of JVMs that run the test classes of a module. Modules that others wait for have two. -->
    <test.forks>1</test.forks>

    <!-- Phases that the profile 'quick' sets to none; a plugin bound to none is not even downloaded. -->
    <enforcer.phase>validate</enforcer.phase>

    <!-- '-Dtest=X' and '-Dit.test=X' for the whole tree: a module without an X is not a failure. -->
    <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
    <failsafe.failIfNoSpecifiedTests>false</failsafe.failIfNoSpecifiedTests>

    <!-- '-DskipTests' also skips integration tests; Failsafe itself ignores it. -->
    <skipTests>false</skipTests>
    <skipITs>${skipTests}</skipITs>

    <!-- One javac argument each. The checks skip generated code. -->
    <errorprone.common>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-(test-)?sources/.*</errorprone.common>
    <errorprone.main>${errorprone.common} -Xep:NullAway:ERROR -XepOpt:NullAway:AnnotatedPackages=io.holdfast -XepOpt:NullAway:JSpecifyMode=true</errorprone.main>
    <errorprone.test>${errorprone.common} -Xep:NullAway:OFF</errorprone.test>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-protocol</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-tls</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-statemachine</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-conf</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-server</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.holdfast</groupId>
        <artifactId>holdfast-test-cluster</artifactId>
        <version>${project.version}</version>
      </dependency>

      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server-api</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-common</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-proto</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-api</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.rocksdb</groupId>
        <artifactId>rocksdbjni</artifactId>
        <version>${rocksdbjni.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.protobuf</groupId>
        <artifactId>protobuf-java-util</artifactId>
        <version>${protobuf.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.code.gson</groupId>
        <artifactId>gson</artifactId>
        <version>${gson.version}</version>
      </dependency>
      <dependency>
        <groupId>io.grpc</groupId>
        <artifactId>grpc-bom</artifactId>
        <version>${grpc.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.guava</groupId>
        <artifactId>guava-testlib</artifactId>
        <version>${guava.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.errorprone</groupId>
        <artifactId>error_prone_annotations</artifactId>
        <version>${errorprone-annotations.version}</version>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcprov-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>jul-to-slf4j</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>io.opentelemetry</groupId>
        <artifactId>opentelemetry-bom</artifactId>
        <version>${opentelemetry.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>ch.qos.logback</groupId>
        <artifactId>logback-classic</artifactId>
        <version>${logback.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-core</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>io.micrometer</groupId>
        <artifactId>micrometer-registry-prometheus</artifactId>
        <version>${micrometer.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>preact</artifactId>
        <version>${preact.version}</version>
      </dependency>
      <dependency>
        <groupId>org.webjars.npm</groupId>
        <artifactId>uplot</artifactId>
        <version>${uplot.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>org.jspecify</groupId>
        <artifactId>jspecify</artifactId>
        <version>${jspecify.version}</version>
      </dependency>

      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>${assertj.version}</version>
      </dependency>
      <dependency>
        <groupId>org.awaitility</groupId>
        <artifactId>awaitility</artifactId>
        <version>${awaitility.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-api</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>org.seleniumhq.selenium</groupId>
        <artifactId>selenium-chrome-driver</artifactId>
        <version>${selenium.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <!-- Dependencies of every module: nullness annotations and test libraries -->
  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${maven-clean-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${maven-resources-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${maven-jar-plugin.version}</version>
          <configuration>
            <archive>
              <manifest>
                <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              </manifest>
            </archive>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-install-plugin</artifactId>
          <version>${maven-install-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${maven-deploy-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${maven-shade-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>${maven-assembly-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>${cyclonedx-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>${exec-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>${license-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.asciidoctor</groupId>
          <artifactId>asciidoctor-maven-plugin</artifactId>
          <version>${asciidoctor-maven-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>com.google.cloud.tools</groupId>
          <artifactId>jib-maven-plugin</artifactId>
          <version>${jib-maven-plugin.version}</version>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${maven-compiler-plugin.version}</version>
          <configuration>
            <proc>none</proc>
          </configuration>
        </plugin>

        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf-maven-plugin.version}</version>
          <configuration>
            <protocVersion>${protobuf.version}</protocVersion>
            <fatalWarnings>true</fatalWarnings>
            <!-- The jar carries its .proto files: other modules, and other languages, import them. -->
            <embedSourcesInClassOutputs>true</embedSourcesInClassOutputs>
          </configuration>
          <executions>
            <execution>
              <id>generate-protobuf</id>
              <phase>generate-sources</phase>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <!-- Unit tests are *Test, integration tests *IT. Tests run one at a time unless they are annotated.
             Each -D option, such as -Dseeds=…, reaches the tests as a system property. -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <includes>
              <include>**/*Test.java</include>
            </includes>
            <groups>${unit.tags}</groups>
            <argLine>@{coverage.options} -Xmx1g -XX:+UseSerialGC ${test.jit}</argLine>
            <systemPropertyVariables>
              <logback.configurationFile>${maven.multiModuleProjectDirectory}/conf/logback-tests.xml</logback.configurationFile>
              <forkNumber>${surefire.forkNumber}</forkNumber>
            </systemPropertyVariables>
            <environmentVariables>
              <HOLDFAST_WARM_UP>off</HOLDFAST_WARM_UP>
            </environmentVariables>
            <forkCount>${test.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${maven-surefire-plugin.version}</version>
          <configuration>
            <includes>
              <include>**/*IT.java</include>
            </includes>
            <groups>${it.tags}</groups>
            <argLine>@{coverage.options} -Xmx1g ${test.jit}</argLine>
            <systemPropertyVariables>
              <logback.configurationFile>${maven.multiModuleProjectDirectory}/conf/logback-tests.xml</logback.configurationFile>
              <forkNumber>${surefire.forkNumber}</forkNumber>
            </systemPropertyVariables>
            <environmentVariables>
              <HOLDFAST_WARM_UP>off</HOLDFAST_WARM_UP>
            </environmentVariables>
            <forkCount>${test.forks}</forkCount>
            <reuseForks>true</reuseForks>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
          <executions>
            <execution>
              <id>integration-test</id>
              <phase>integration-test</phase>
              <goals>
                <goal>integration-test</goal>
              </goals>
            </execution>
            <execution>
              <id>verify</id>
              <phase>verify</phase>
              <goals>
                <goal>verify</goal>
              </goals>
            </execution>
          </executions>
        </plugin>

        <!-- A module that can be run declares this plugin. Then: java -cp 'MODULE/target/classes:MODULE/target/lib/*' … -->
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${maven-dependency-plugin.version}</version>
          <executions>
            <execution>
              <id>runtime-lib</id>
              <phase>package</phase>
              <goals>
                <goal>copy-dependencies</goal>
              </goals>
              <configuration>
                <includeScope>runtime</includeScope>
                <outputDirectory>${project.build.directory}/lib</outputDirectory>
                <overWriteSnapshots>true</overWriteSnapshots>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-enforcer-plugin</artifactId>
          <version>${maven-enforcer-plugin.version}</version>
          <executions>
            <execution>
              <id>build-rules</id>
              <phase>${enforcer.phase}</phase>
              <goals>
                <goal>enforce</goal>
              </goals>
              <configuration>
                <rules>
                  <requireMavenVersion>
                    <version>[3.8,)</version>
                  </requireMavenVersion>
                  <requireJavaVersion>
                    <version>[17,)</version>
                  </requireJavaVersion>
                  <banDuplicatePomDependencyVersions/>
                  <dependencyConvergence/>
                </rules>
              </configuration>
            </execution>
          </executions>
        </plugin>

        <!-- mvn spotless:apply formats the sources. -->
        <plugin>
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${spotless-maven-plugin.version}</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
              </includes>
              <palantirJavaFormat>
                <version>${palantir-java-format.version}</version>
              </palantirJavaFormat>
              <removeUnusedImports/>
              <licenseHeader>
                <content>// SPDX-License-Identifier: Apache-2.0</content>
              </licenseHeader>
            </java>
          </configuration>
          <executions>
            <execution>
              <id>format-check</id>
              <phase>verify</phase>
              <goals>
                <goal>check</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>

    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- mvn -Plint verify: also fails for a warning of the compiler, Error Prone or NullAway, and for wrong formatting. -->
    <profile>
      <id>lint</id>
      <dependencies>
        <!-- Not used, and in no lib folder: a class path that differs makes this build compile, and so check, what
             another one has compiled. -->
        <dependency>
          <groupId>org.apiguardian</groupId>
          <artifactId>apiguardian-api</artifactId>
          <version>${apiguardian.version}</version>
          <scope>provided</scope>
        </dependency>
      </dependencies>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <annotationProcessorPaths>
                  <path>
                    <groupId>com.google.errorprone</groupId>
                    <artifactId>error_prone_core</artifactId>
                    <version>${errorprone.version}</version>
                  </path>
                  <path>
                    <groupId>com.uber.nullaway</groupId>
                    <artifactId>nullaway</artifactId>
                    <version>${nullaway.version}</version>
                  </path>
                </annotationProcessorPaths>
              </configuration>
              <executions>
                <execution>
                  <id>default-compile</id>
                  <configuration>
                    <compilerArgs>
                      <arg>-Xlint:${lint}</arg>
                      <arg>-Xdoclint:reference/protected</arg>
                      <arg>-Werror</arg>
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                      <arg>${errorprone.main}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
                <execution>
                  <id>default-testCompile</id>
                  <configuration>
                    <compilerArgs>
                      <arg>-Xlint:${lint}</arg>
                      <arg>-Werror</arg>
                      <arg>-XDcompilePolicy=simple</arg>
                      <arg>--should-stop=ifError=FLOW</arg>
                      <arg>${errorprone.test}</arg>
                    </compilerArgs>
                  </configuration>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Pslow verify: the second tier of tests, without the first. -->
    <profile>
      <id>slow</id>
      <properties>
        <unit.tags>slow</unit.tags>
        <it.tags>!(smoke | nightly)</it.tags>
      </properties>
    </profile>

    <!-- mvn -Pnightly verify: the third tier of tests, without the others. -->
    <profile>
      <id>nightly</id>
      <properties>
        <unit.tags>nightly</unit.tags>
        <it.tags>nightly</it.tags>
        <test.jit/>
      </properties>
    </profile>

    <!-- A test that -Dtest or -Dit.test names runs, whatever its tier. -->
    <profile>
      <id>named-unit-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <unit.tags>any() | none()</unit.tags>
      </properties>
    </profile>
    <profile>
      <id>named-integration-tests</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <properties>
        <it.tags>any() | none()</it.tags>
      </properties>
    </profile>

    <!-- The drivers of other systems, each with its own class path. `bin/holdfast bench` builds them. -->
    <profile>
      <id>peers</id>
      <modules>
        <module>bench/peers/zookeeper</module>
        <module>bench/peers/etcd</module>
        <module>bench/peers/hazelcast</module>
        <module>bench/peers/redis</module>
        <module>bench/peers/jgroups</module>
      </modules>
    </profile>

    <!-- mvn -q -Pquick package: builds nodes and clients without checks and tests. -->
    <profile>
      <id>quick</id>
      <properties>
        <enforcer.phase>none</enforcer.phase>
        <maven.test.skip>true</maven.test.skip>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-testCompile</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-resources-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-testResources</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-test</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>

    <!-- mvn -Pdist -DskipTests package: dist/target/holdfast-<version>.tar.gz. -Pdist,image also builds the image. -->
    <profile>
      <id>dist</id>
      <modules>
        <module>dist</module>
      </modules>
    </profile>

    <!-- mvn -Pcoverage verify: a report of each module's own tests in target/site/jacoco. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco-maven-plugin.version}</version>
            <configuration>
              <propertyName>coverage.options</propertyName>
              <append>true</append>
              <includes>
                <include>io/holdfast/**</include>
              </includes>
              <excludes>
                <!-- generated from protobuf files -->
                <exclude>io/holdfast/protocol/v1/**</exclude>
                <exclude>io/holdfast/statemachine/log/**</exclude>
                <exclude>io/holdfast/statemachine/rows/**</exclude>
              </excludes>
            </configuration>
            <executions>
              <execution>
                <id>record</id>
                <goals>
                  <goal>prepare-agent</goal>
                </goals>
              </execution>
              <execution>
                <id>report</id>
                <phase>verify</phase>
                <goals>
                  <goal>report</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Panalyze -DskipTests verify: fails for dependencies that are used but not declared, or declared but not used. -->
    <profile>
      <id>analyze</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>analyze</id>
                <phase>verify</phase>
                <goals>
                  <goal>analyze-only</goal>
                </goals>
                <configuration>
                  <failOnWarning>true</failOnWarning>
                  <ignoreNonCompile>true</ignoreNonCompile>
                  <!-- A narrower scope would remove a library that another dependency needs at run time. -->
                  <ignoreAllNonTestScoped>true</ignoreAllNonTestScoped>
                  <ignoredUnusedDeclaredDependencies>
                    <!-- It contains only resources. -->
                    <ignored>io.holdfast:holdfast-conf</ignored>
                    <!-- Ratis' third-party jar contains a copy of it, which the analysis finds first. -->
                    <ignored>org.jspecify:jspecify</ignored>
                  </ignoredUnusedDeclaredDependencies>
                  <ignoredUsedUndeclaredDependencies>
                    <!-- Ratis chooses its version. -->
                    <ignored>org.apache.ratis:ratis-thirdparty-misc</ignored>
                    <!-- Only tests use these parts of declared libraries. -->
                    <ignored>org.junit.jupiter</ignored>
                    <ignored>junit:junit</ignored>
                    <ignored>ch.qos.logback:logback-core</ignored>
                    <ignored>org.apache.ratis:ratis-client</ignored>
                    <ignored>com.fasterxml.jackson.core:jackson-annotations</ignored>
                  </ignoredUsedUndeclaredDependencies>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Prelease -DskipTests package: also the jars of sources and Javadoc, and the SBOM of each module. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-source-plugin</artifactId>
            <version>${maven-source-plugin.version}</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>${maven-javadoc-plugin.version}</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <quiet>true</quiet>
              <additionalJOption>-J-XX:TieredStopAtLevel=1</additionalJOption>
              <!-- generated, and of no use outside a node -->
              <excludePackageNames>io.holdfast.statemachine.log:io.holdfast.statemachine.rows</excludePackageNames>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>

    <!-- mvn -Prelease,publish -DskipTests verify: also checks the metadata for Maven Central, and signs all files. -->
    <profile>
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>public-address</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireProperty>
                      <property>project.url</property>
                      <message>The parent pom has no url. Add the project's address; see docs/releasing.md.</message>
                    </requireProperty>
                    <requireProperty>
                      <property>project.scm.url</property>
                      <message>The parent pom has no scm. Add the repository's address; see docs/releasing.md.</message>
                    </requireProperty>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>${maven-gpg-plugin.version}</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
