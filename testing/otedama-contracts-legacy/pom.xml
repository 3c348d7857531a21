<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.otedama</groupId>
    <artifactId>otedama-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>otedama-contracts-legacy</artifactId>
  <name>Otedama Contracts, Legacy Names</name>
  <description>The contract tests under their deprecated names. For the class path only, because it shares packages with the core.</description>

  <properties>
    <!-- our shared test settings need the core's test-jar, which users of this module do not have -->
    <test.settings>${project.build.testOutputDirectory}</test.settings>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.otedama</groupId>
      <artifactId>otedama-contracts</artifactId>
    </dependency>
    <!-- the parent POM would narrow it to the test scope -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>compile</scope>
    </dependency>
  </dependencies>
</project>
