<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.otedama</groupId>
    <artifactId>otedama-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>otedama-javadoc</artifactId>
  <packaging>pom</packaging>
  <name>Otedama Javadoc</name>
  <description>One Javadoc site for the released API of all modules.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
  </properties>

  <profiles>
    <profile>
      <id>release</id>
      <properties>
        <!-- This class path is only read, so the versions on it need not converge. -->
        <enforcer.skip>true</enforcer.skip>
        <cyclonedx.skip>true</cyclonedx.skip>
      </properties>
      <dependencies>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-monero</artifactId>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-kafka</artifactId>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-s3</artifactId>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-testkit</artifactId>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-spring-boot-starter</artifactId>
        </dependency>
        <!-- Optional libraries that the documented sources import. -->
        <dependency>
          <groupId>net.openhft</groupId>
          <artifactId>chronicle-map</artifactId>
        </dependency>
        <dependency>
          <groupId>org.apache.ratis</groupId>
          <artifactId>ratis-server</artifactId>
        </dependency>
        <dependency>
          <groupId>org.apache.ratis</groupId>
          <artifactId>ratis-grpc</artifactId>
        </dependency>
        <dependency>
          <groupId>tools.jackson.core</groupId>
          <artifactId>jackson-databind</artifactId>
          <version>${jackson3.version}</version>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-actuator</artifactId>
          <version>${spring-boot.version}</version>
        </dependency>
        <dependency>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-health</artifactId>
          <version>${spring-boot4.version}</version>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>site</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="checkout" location="../.." />
                    <property name="site" location="${release.directory}/javadoc" />
                    <!-- Turns each unqualified export of the core into a pattern such as io/otedama/spi/*.java. -->
                    <loadfile property="core.exports" srcFile="${checkout}/otedama-core/src/main/java/module-info.java" encoding="UTF-8">
                      <filterchain>
                        <tokenfilter>
                          <containsregex pattern="^ *exports ([a-z0-9.]+);$" replace="\1" />
                          <replacestring from="." to="/" />
                          <replaceregex pattern="^(.+)$" replace="\1/*.java," />
                        </tokenfilter>
                        <striplinebreaks />
                      </filterchain>
                    </loadfile>
                    <delete dir="${site}" />
                    <javadoc destdir="${site}" overview="overview.html" windowtitle="Otedama ${project.version} API" doctitle="Otedama ${project.version} API" classpathref="maven.test.classpath" source="${maven.compiler.release}" encoding="UTF-8" docencoding="UTF-8" useexternalfile="true" failonerror="true">
                      <arg line="-quiet -notimestamp -Werror -Xdoclint:all,-missing" />
                      <fileset dir="${checkout}/otedama-core/src/main/java" includes="${core.exports}">
                        <not>
                          <containsregexp expression="^@Internal" />
                        </not>
                      </fileset>
                      <fileset dir="${checkout}" includesfile="released-api.txt">
                        <not>
                          <containsregexp expression="^@Internal" />
                        </not>
                      </fileset>
                      <group title="Start here" packages="io.otedama.pool.embed,io.otedama.event,io.otedama.spring,io.otedama.test" />
                      <group title="Nodes, Stratum, storage, HTTP and federation" packages="io.otedama.node*,io.otedama.stratum*,io.otedama.storage*,io.otedama.gateway*,io.otedama.p2p" />
                      <group title="Engine and extension points" packages="io.otedama*" />
                    </javadoc>
                    <zip destfile="${release.directory}/otedama-${project.version}-javadoc.zip" basedir="${site}" modificationtime="2026-01-01T00:00:00" />
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
