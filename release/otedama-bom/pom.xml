<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd" child.project.url.inherit.append.path="false">
  <modelVersion>4.0.0</modelVersion>
  <!-- The parent of otedama-parent, not its child: otherwise importing this BOM would also pin every third-party library.
       All published artifacts therefore inherit their URL, licence and signing configuration from here. -->
  <groupId>io.otedama</groupId>
  <artifactId>otedama-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Otedama BOM</name>
  <description>One version for all modules of Otedama.</description>
  <url>${otedama.url}</url>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>
  <developers>
    <developer>
      <id>otedama</id>
      <name>The Otedama project</name>
      <organization>Otedama</organization>
      <organizationUrl>${otedama.url}</organizationUrl>
    </developer>
  </developers>
  <scm child.scm.connection.inherit.append.path="false" child.scm.developerConnection.inherit.append.path="false" child.scm.url.inherit.append.path="false">
    <connection>scm:git:${otedama.url}.git</connection>
    <developerConnection>scm:git:${otedama.url}.git</developerConnection>
    <url>${otedama.url}</url>
  </scm>

  <properties>
    <!-- A placeholder: whoever publishes Otedama sets the address of the project and its sources here. -->
    <otedama.url>https://example.invalid/SET-THE-PROJECT-URL-BEFORE-PUBLISHING</otedama.url>

    <antrun.plugin.version>3.1.0</antrun.plugin.version>
    <deploy.plugin.version>3.2.0</deploy.plugin.version>
    <gpg.plugin.version>3.2.8</gpg.plugin.version>
  </properties>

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
        <artifactId>otedama-node</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-storage</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-storage</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-stratum</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-stratum</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-stratum-v1</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-monero</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-monero</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-p2p</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-kafka</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-kafka</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-s3</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-s3</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-signer</artifactId>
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
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-pool</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-pool-slim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-contracts</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-contracts-legacy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-jmh</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.otedama</groupId>
        <artifactId>otedama-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <!-- stages all published artifacts in target/release; see docs/contributing/releasing.md -->
      <id>release</id>
      <properties>
        <release.directory>${maven.multiModuleProjectDirectory}/target/release</release.directory>
        <altDeploymentRepository>release::file://${release.directory}/maven</altDeploymentRepository>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <version>${antrun.plugin.version}</version>
            <executions>
              <execution>
                <!-- checks for a signing key before anything is built: a release requires one, a snapshot does not -->
                <id>signing-key</id>
                <phase>initialize</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target xmlns:if="ant:if" xmlns:unless="ant:unless">
                    <exec executable="gpg" failifexecutionfails="false" outputproperty="key.list" errorproperty="key.errors" unless:true="${gpg.skip}">
                      <arg value="--homedir=${gpg.homedir}" if:set="gpg.homedir" />
                      <arg line="--batch --with-colons --list-secret-keys" />
                    </exec>
                    <condition property="key.missing" value="gpg has no key to sign with. Install GnuPG and make one (gpg --gen-key), or add -Dgpg.skip for an unsigned folder, which Maven Central does not take. See docs/contributing/releasing.md.">
                      <not>
                        <or>
                          <istrue value="${gpg.skip}" />
                          <isset property="gpg.signer" />
                          <isset property="gpg.executable" />
                          <contains string="${key.list}" substring="sec:" />
                        </or>
                      </not>
                    </condition>
                    <fail message="${key.missing}" if:set="key.missing">
                      <condition>
                        <not>
                          <contains string="${project.version}" substring="-SNAPSHOT" />
                        </not>
                      </condition>
                    </fail>
                    <fail message="otedama.url is still a placeholder. Set the project's address in release/otedama-bom/pom.xml before you sign a release, or add -Dgpg.skip to deploy to a folder. See docs/contributing/releasing.md.">
                      <condition>
                        <and>
                          <contains string="${otedama.url}" substring="example.invalid" />
                          <isfalse value="${gpg.skip}" />
                          <not>
                            <contains string="${project.version}" substring="-SNAPSHOT" />
                          </not>
                        </and>
                      </condition>
                    </fail>
                    <echo level="warning" message="${key.missing}" if:set="key.missing" />
                    <property name="gpg.skip" value="true" if:set="key.missing" />
                  </target>
                </configuration>
              </execution>
              <execution>
                <!-- deletes the output of an earlier attempt, whose signatures would not match the new jars -->
                <id>earlier-try</id>
                <phase>install</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <delete dir="${release.directory}/maven/io/otedama/${project.artifactId}/${project.version}" />
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-gpg-plugin</artifactId>
            <version>${gpg.plugin.version}</version>
            <executions>
              <execution>
                <id>sign</id>
                <goals>
                  <goal>sign</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-deploy-plugin</artifactId>
            <version>${deploy.plugin.version}</version>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
