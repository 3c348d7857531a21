<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.otedama</groupId>
    <artifactId>otedama-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>otedama-core</artifactId>
  <name>Otedama Core</name>
  <description>The mining-pool engine: share validation, pipeline, ledger and service provider interfaces.</description>

  <properties>
    <!-- this module builds alone -->
    <test.forks>2</test.forks>
    <test.unit.forks>3</test.unit.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>com.lmax</groupId>
      <artifactId>disruptor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.agrona</groupId>
      <artifactId>agrona</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
  </dependencies>

  <build>
    <testResources>
      <testResource>
        <directory>src/test/resources</directory>
        <!-- keeps our test configuration out of the test-jar, whose users have their own; the parent POM adds it to all our tests -->
        <excludes>
          <exclude>junit-platform.properties</exclude>
          <exclude>logback-test.xml</exclude>
          <exclude>META-INF/services/**</exclude>
        </excludes>
      </testResource>
      <testResource>
        <directory>${project.build.directory}/licence</directory>
      </testResource>
    </testResources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- as surefire runs them; tests use platform modules (management) that the engine does not -->
              <useModulePath>false</useModulePath>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <version>${antrun.plugin.version}</version>
        <executions>
          <execution>
            <!-- compiled separately, outside the module, because the Vector API is incubating; the engine works without it -->
            <id>vectors</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/vectors" />
                <javac srcdir="src/vector/java" destdir="${project.build.directory}/vectors" classpathref="maven.compile.classpath" includeantruntime="false" debug="true" release="17" encoding="UTF-8">
                  <compilerarg line="--add-modules jdk.incubator.vector -nowarn" />
                </javac>
                <copy todir="${project.build.outputDirectory}">
                  <fileset dir="${project.build.directory}/vectors" />
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>contract-tests</id>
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
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.bouncycastle</groupId>
          <artifactId>bcprov-jdk18on</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.bouncycastle</groupId>
          <artifactId>bcpkix-jdk18on</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- The contracts depend on the core, so its tests cannot depend on them, and compile their sources instead.
                 That also keeps them in the test-jar, where released projects find them. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>build-helper-maven-plugin</artifactId>
            <version>${build-helper.plugin.version}</version>
            <executions>
              <execution>
                <id>contracts</id>
                <goals>
                  <goal>add-test-source</goal>
                </goals>
                <configuration>
                  <sources>
                    <source>../testing/otedama-contracts/src/main/java</source>
                    <source>../testing/otedama-contracts-legacy/src/main/java</source>
                  </sources>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
