<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.otedama</groupId>
    <artifactId>otedama-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>otedama-node</artifactId>
  <name>Otedama Node</name>
  <description>The coin daemon adapter: JSON-RPC, ZMQ, long poll, and their wallets.</description>

  <properties>
    <!-- the JDK's HTTP server reads this once per JVM; without it every response of a test node waits 40 ms -->
    <test.jvm.args>-Dsun.net.httpserver.nodelay=true</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.otedama</groupId>
      <artifactId>otedama-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.otedama</groupId>
      <artifactId>otedama-regtest</artifactId>
      <!-- only tests use it here, but applications that depend on otedama-node alone are promised the regtest chain -->
    </dependency>
    <dependency>
      <groupId>org.apache.httpcomponents.client5</groupId>
      <artifactId>httpclient5</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.zeromq</groupId>
      <artifactId>jeromq</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.resilience4j</groupId>
      <artifactId>resilience4j-circuitbreaker</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>io.otedama.node</Automatic-Module-Name>
            </manifestEntries>
          </archive>
        </configuration>
        <executions>
          <execution>
            <id>fake-node</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>!pool-only</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-core</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.bouncycastle</groupId>
          <artifactId>bcpkix-jdk18on</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
