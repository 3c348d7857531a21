<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- without a parent: whoever imports this would get the versions of all its libraries, too -->
  <groupId>io.otedama</groupId>
  <artifactId>otedama-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Otedama BOM</name>
  <description>One version for all modules of Otedama.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-core</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-regtest</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-stratum</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-p2p</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-gateway</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-pool</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <id>release</id>
      <properties>
        <altDeploymentRepository>release::file://${maven.multiModuleProjectDirectory}/target/release/maven</altDeploymentRepository>
      </properties>
    </profile>
  </profiles>
</project>
