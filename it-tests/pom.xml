<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.sentinelha</groupId>
    <artifactId>sentinel-ha</artifactId>
    <version>1.5.0</version>
  </parent>
  <artifactId>it-tests</artifactId>
  <name>Sentinel HA: it-tests</name>
  <description>Real processes, real clients, chaos in containers.</description>

  <properties>
    <!-- This module has only tests, which may use whatever the product depends on. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <it.forks>3</it.forks>
    <!-- Unlike in other modules, an untagged test belongs to the second tier. -->
    <first-tier.tags>first-tier</first-tier.tags>
    <second-tier.tags>!first-tier</second-tier.tags>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.sentinelha</groupId>
      <artifactId>sentinel-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.sentinelha</groupId>
      <artifactId>bench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.redisson</groupId>
      <artifactId>redisson</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.data</groupId>
      <artifactId>spring-data-redis</artifactId>
      <scope>test</scope>
      <exclusions>
        <!-- The tests run with the product's version. -->
        <exclusion>
          <groupId>io.micrometer</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.sentinelha</groupId>
      <artifactId>test-kit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <configuration>
            <compilerArgs combine.children="append">
              <!-- This module has only tests, so the directory of main classes does not exist. -->
              <arg>-Xlint:-path</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <configuration>
            <!-- Starts the longest class, ReleaseTest, first. -->
            <runOrder>reversealphabetical</runOrder>
            <argLine>${jvm.test.args} -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m</argLine>
            <environmentVariables>
              <!-- The servers run for seconds, too short for the optimizing compiler to pay off,
                   and most of their start-up code for any compiler. -->
              <SENTINEL_JAVA_OPTS>-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=4</SENTINEL_JAVA_OPTS>
              <!-- The tests build their images locally and pull none, so the two Testcontainers
                   features that need an image are off. The tests remove their own containers. -->
              <TESTCONTAINERS_RYUK_DISABLED>true</TESTCONTAINERS_RYUK_DISABLED>
              <TESTCONTAINERS_CHECKS_DISABLE>true</TESTCONTAINERS_CHECKS_DISABLE>
              <!-- Inside a container, detecting the host would need an image too. -->
              <TESTCONTAINERS_HOST_OVERRIDE>localhost</TESTCONTAINERS_HOST_OVERRIDE>
            </environmentVariables>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <executions>
          <execution>
            <id>default-test</id>
            <configuration>
              <excludedGroups>!shares-cores</excludedGroups>
              <forkCount>${it.forks}</forkCount>
              <systemPropertyVariables>
                <shares.cores>true</shares.cores>
              </systemPropertyVariables>
            </configuration>
          </execution>
          <execution>
            <!-- A stall would pass for a failure of a node, so these classes run one at a time. -->
            <id>real-time</id>
            <goals>
              <goal>test</goal>
            </goals>
            <configuration>
              <excludedGroups>shares-cores</excludedGroups>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
