<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.otedama</groupId>
    <artifactId>otedama-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>otedama-examples</artifactId>
  <name>Otedama Examples</name>
  <description>The runnable jar and its packages.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <maven.source.skip>true</maven.source.skip>
    <!-- where the runnable jar and its libraries go -->
    <runnable>${project.basedir}/target</runnable>
    <!-- output directory for the archive, the image, the Debian package and the SBOM -->
    <packages>${runnable}</packages>
    <distribution>${runnable}/otedama</distribution>
    <!-- the distribution with a Java runtime, at the path that it has in the image and the Debian package -->
    <bundle.root>${runnable}/bundle</bundle.root>
    <bundle>${bundle.root}/opt/otedama</bundle>
    <!-- the profiles that need the bundle, or its archive, set these to package -->
    <archive.phase>none</archive.phase>
    <bundle.phase>none</bundle.phase>
    <!-- the JDK that the bundled runtime is linked from -->
    <runtime.jdk>${java.home}</runtime.jdk>
    <!-- the JDK's HTTP server reads this once per JVM; without it every response of a test node waits 40 ms -->
    <test.jvm.args>-Dsun.net.httpserver.nodelay=true</test.jvm.args>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.otedama</groupId>
      <artifactId>otedama-pool</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <scope>compile</scope>
    </dependency>
    <dependency>
      <groupId>net.logstash.logback</groupId>
      <artifactId>logstash-logback-encoder</artifactId>
    </dependency>
    <dependency>
      <groupId>io.otedama</groupId>
      <artifactId>otedama-kafka</artifactId>
    </dependency>
    <dependency>
      <groupId>io.otedama</groupId>
      <artifactId>otedama-s3</artifactId>
    </dependency>
    <!-- for high availability: next to the runnable jar, not in it -->
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-default</artifactId>
    </dependency>
    <!-- for sessionStore: chronicle; also next to the runnable jar -->
    <dependency>
      <groupId>net.openhft</groupId>
      <artifactId>chronicle-map</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <!-- The two embedding examples also run from the jar. Their own build would need the test kit. -->
            <id>plain-java</id>
            <phase>compile</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <compileSourceRoots>
                <compileSourceRoot>${project.basedir}/plain-java/src/main/java</compileSourceRoot>
              </compileSourceRoots>
              <excludes>
                <exclude>**/package-info.java</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- otherwise the new jar would overwrite, in place, a file that a running pool may be using -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>old-runnable-jar</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${runnable}</directory>
                  <includes>
                    <include>otedama-pool.jar</include>
                    <include>otedama-replica/*</include>
                    <include>otedama-kafka/*</include>
                    <include>otedama-chronicle/*</include>
                    <include>otedama/otedama-pool.jar</include>
                    <include>otedama/otedama-*/*</include>
                    <include>otedama/docs/**</include>
                    <include>otedama/examples/**</include>
                  </includes>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>${dependency.plugin.version}</version>
        <executions>
          <execution>
            <id>replica</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>org.apache.ratis</includeGroupIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${runnable}/otedama-replica</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>kafka</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeArtifactIds>kafka-clients,lz4-java,snappy-java,zstd-jni</includeArtifactIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${runnable}/otedama-kafka</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>chronicle</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <includeGroupIds>net.openhft,com.github.jnr,org.ow2.asm,com.squareup,net.java.dev.jna</includeGroupIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${runnable}/otedama-chronicle</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>runnable-jar</id>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${runnable}/otedama-pool.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <excludes>
                  <exclude>org.apache.ratis:*</exclude>
                  <exclude>org.apache.kafka:*</exclude>
                  <exclude>at.yawk.lz4:*</exclude>
                  <exclude>org.xerial.snappy:*</exclude>
                  <exclude>com.github.luben:*</exclude>
                  <exclude>net.openhft:*</exclude>
                  <exclude>com.github.jnr:*</exclude>
                  <exclude>org.ow2.asm:*</exclude>
                  <exclude>com.squareup:*</exclude>
                  <exclude>net.java.dev.jna:jna-platform</exclude>
                </excludes>
              </artifactSet>
              <filters>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheLicenseResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${maven.multiModuleProjectDirectory}/LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ApacheNoticeResourceTransformer" />
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>io.otedama.pool.PoolMain</mainClass>
                  <manifestEntries>
                    <Add-Opens>java.base/java.nio java.base/sun.nio.ch</Add-Opens>
                    <!-- lets the pool load the vector module and open packages for Chronicle Map when it needs them -->
                    <Add-Exports>java.base/jdk.internal.module</Add-Exports>
                    <!-- optional libraries: Ratis for high availability, Kafka for regions, Chronicle Map for sessionStore: chronicle -->
                    <Class-Path>otedama-replica/ratis-client.jar otedama-replica/ratis-common.jar otedama-replica/ratis-grpc.jar otedama-replica/ratis-metrics-api.jar otedama-replica/ratis-metrics-default.jar otedama-replica/ratis-proto.jar otedama-replica/ratis-server.jar otedama-replica/ratis-server-api.jar otedama-replica/ratis-thirdparty-misc.jar otedama-kafka/kafka-clients.jar otedama-kafka/lz4-java.jar otedama-kafka/snappy-java.jar otedama-kafka/zstd-jni.jar otedama-chronicle/affinity.jar otedama-chronicle/asm.jar otedama-chronicle/chronicle-algorithms.jar otedama-chronicle/chronicle-bytes.jar otedama-chronicle/chronicle-core.jar otedama-chronicle/chronicle-map.jar otedama-chronicle/chronicle-threads.jar otedama-chronicle/chronicle-values.jar otedama-chronicle/chronicle-wire.jar otedama-chronicle/compiler.jar otedama-chronicle/javapoet.jar otedama-chronicle/jffi.jar otedama-chronicle/jffi-native.jar otedama-chronicle/jna.jar otedama-chronicle/jna-platform.jar otedama-chronicle/jnr-a64asm.jar otedama-chronicle/jnr-constants.jar otedama-chronicle/jnr-ffi.jar otedama-chronicle/jnr-x86asm.jar otedama-chronicle/posix.jar</Class-Path>
                    <Launcher-Agent-Class>io.otedama.pool.PluginFolder</Launcher-Agent-Class>
                    <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
                    <Implementation-Version>${project.version}</Implementation-Version>
                    <Build-Commit>${commit.id}</Build-Commit>
                    <Build-Commit-Date>${commit.date}</Build-Commit-Date>
                  </manifestEntries>
                </transformer>
              </transformers>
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
            <!-- the directory to copy to a server: start scripts, JVM options, the runnable jar, its optional libraries and the manual -->
            <id>distribution</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${distribution}" includeEmptyDirs="false">
                  <fileset dir="${project.basedir}/packaging/otedama" />
                  <fileset dir="${runnable}" includes="otedama-replica/* otedama-kafka/* otedama-chronicle/*" />
                </copy>
                <ant antfile="${project.basedir}/../release/manual/build.xml" target="install">
                  <property name="distribution" value="${distribution}" />
                </ant>
                <copy file="${runnable}/otedama-pool.jar" todir="${distribution}" />
                <mkdir dir="${distribution}/plugins" />
                <!-- the name in the line that replica found prints -->
                <copy todir="${distribution}/bin">
                  <fileset dir="${project.basedir}/packaging/otedama/bin" />
                  <globmapper from="otedama*" to="otedama-pool*" />
                </copy>
                <chmod dir="${distribution}/bin" excludes="*.cmd" perm="755" />
              </target>
            </configuration>
          </execution>
          <execution>
            <id>bundle</id>
            <phase>${bundle.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <tstamp>
                  <format property="bundle.time" pattern="yyyy-MM-dd'T'HH:mm:ss'Z'" timezone="UTC" locale="en,US" />
                </tstamp>
                <condition property="bundle.architecture" value="arm64" else="${os.arch}">
                  <os arch="aarch64" />
                </condition>
                <!-- Java 21 and newer accept a class data archive after its jars have moved; older ones only in the image -->
                <condition property="bundle.excludes" value="cds/*.jsa" else="none">
                  <resourcecontains resource="${runtime.jdk}/release" substring="JAVA_VERSION=&quot;1" />
                </condition>
                <ant antfile="${project.basedir}/packaging/runtime/build.xml" target="bundle">
                  <property name="distribution" value="${distribution}" />
                  <property name="root" value="${bundle.root}" />
                  <property name="jdk" value="${runtime.jdk}" />
                </ant>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>bundle-archive</id>
            <phase>${archive.phase}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="${project.basedir}/packaging/runtime/build.xml" target="archive">
                  <property name="root" value="${bundle.root}" />
                  <property name="packages" value="${packages}" />
                </ant>
              </target>
            </configuration>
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
          <!-- tells an IDE where the sources of the embedding examples are -->
          <groupId>io.otedama.examples</groupId>
          <artifactId>plain-java</artifactId>
          <version>1.0</version>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-s3</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-kafka</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka_2.13</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-core</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-pool</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>otedama-testkit</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- the benchmark tutorial builds against it -->
          <groupId>io.otedama</groupId>
          <artifactId>otedama-jmh</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- its jar goes into the folder plugins of a test -->
          <groupId>io.otedama.examples</groupId>
          <artifactId>plug-ins</artifactId>
          <version>1.0</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- built first, because a guide runs its jar; it and Spring stay off the class path -->
          <groupId>io.otedama.examples</groupId>
          <artifactId>hosting</artifactId>
          <version>1.0</version>
          <type>pom</type>
          <scope>test</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
        <dependency>
          <!-- built first, because a release's packages contain the site -->
          <groupId>io.otedama</groupId>
          <artifactId>otedama-manual</artifactId>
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
        <!-- built first, because the guides put their jars into a plugins folder; they stay off the class path -->
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>custom-payout</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.otedama</groupId>
          <artifactId>custom-family</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- an archive that needs no installed Java: ./mvnw package -Dpool-only -Parchive -->
      <id>archive</id>
      <properties>
        <archive.phase>package</archive.phase>
        <bundle.phase>package</bundle.phase>
      </properties>
    </profile>
    <profile>
      <!-- a container image, made without a daemon: ./mvnw package -Dpool-only -Pimage -->
      <id>image</id>
      <properties>
        <bundle.phase>package</bundle.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <!-- sets those of image.platform, image.java and image.base (a name, or tar://FILE) that were not given -->
                <id>image-defaults</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <exportAntProperties>true</exportAntProperties>
                  <target>
                    <condition property="image.platform" value="arm64" else="amd64">
                      <os arch="aarch64" />
                    </condition>
                    <condition property="image.native">
                      <and>
                        <os name="Linux" />
                        <equals arg1="${image.platform}" arg2="${bundle.architecture}" />
                      </and>
                    </condition>
                    <condition property="image.java" value="bundled" else="base">
                      <and>
                        <isset property="image.native" />
                        <not>
                          <isset property="image.base" />
                        </not>
                      </and>
                    </condition>
                    <condition property="image.bundled">
                      <equals arg1="${image.java}" arg2="bundled" />
                    </condition>
                    <fail message="image.java must be base, or bundled on a Linux host of the image's platform">
                      <condition>
                        <not>
                          <or>
                            <equals arg1="${image.java}" arg2="base" />
                            <and>
                              <isset property="image.bundled" />
                              <isset property="image.native" />
                            </and>
                          </or>
                        </not>
                      </condition>
                    </fail>
                    <condition property="image.base" value="debian:13-slim" else="eclipse-temurin:17-jre">
                      <isset property="image.bundled" />
                    </condition>
                    <condition property="image.files" value="${bundle}" else="${distribution}">
                      <isset property="image.bundled" />
                    </condition>
                    <!-- Jib cannot install packages, and no Maven artifact has a portable build of RandomX -->
                    <delete dir="${runnable}/randomx" />
                    <mkdir dir="${runnable}/randomx" />
                    <exec executable="${project.basedir}/packaging/debian-files.sh" failifexecutionfails="false" resultproperty="randomx.result">
                      <arg value="${image.platform}" />
                      <arg file="${runnable}/randomx" />
                      <arg value="librandomx0" />
                    </exec>
                    <condition property="randomx.level" value="debug" else="warning">
                      <equals arg1="${randomx.result}" arg2="0" />
                    </condition>
                    <echo level="${randomx.level}" message="apt did not supply librandomx0. To mine Monero with this image, build it on Debian or Ubuntu, or set image.base to an image that has that library." />
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>${jib.plugin.version}</version>
            <dependencies>
              <dependency>
                <groupId>com.google.cloud.tools</groupId>
                <artifactId>jib-layer-filter-extension-maven</artifactId>
                <version>0.3.0</version>
              </dependency>
            </dependencies>
            <configuration>
              <pluginExtensions>
                <pluginExtension>
                  <!-- drops Jib's own copy of the classes and libraries, which are already in /opt/otedama -->
                  <implementation>com.google.cloud.tools.jib.maven.extension.layerfilter.JibLayerFilterExtension</implementation>
                  <configuration implementation="com.google.cloud.tools.jib.maven.extension.layerfilter.Configuration">
                    <filters>
                      <filter>
                        <glob>/app/**</glob>
                      </filter>
                    </filters>
                  </configuration>
                </pluginExtension>
              </pluginExtensions>
              <from>
                <image>${image.base}</image>
                <platforms>
                  <platform>
                    <architecture>${image.platform}</architecture>
                    <os>linux</os>
                  </platform>
                </platforms>
              </from>
              <to>
                <image>otedama-pool</image>
              </to>
              <outputPaths>
                <tar>${packages}/otedama-pool-image.tar</tar>
              </outputPaths>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.basedir}/packaging/image</from>
                  </path>
                  <path>
                    <from>${runnable}/randomx</from>
                    <includes>usr/lib/*/librandomx.so.0,usr/share/doc/*/copyright</includes>
                  </path>
                  <path>
                    <from>${image.files}</from>
                    <into>/opt/otedama</into>
                    <excludes>plugins/*,bin/*.cmd</excludes>
                  </path>
                </paths>
                <permissions>
                  <!-- a new volume inherits the permissions of its mount point -->
                  <permission>
                    <file>/var/lib/otedama</file>
                    <mode>777</mode>
                  </permission>
                  <permission>
                    <file>/opt/otedama/**bin/*</file>
                    <mode>755</mode>
                  </permission>
                  <permission>
                    <file>/opt/otedama/runtime/lib/jspawnhelper</file>
                    <mode>755</mode>
                  </permission>
                </permissions>
              </extraDirectories>
              <containerizingMode>packaged</containerizingMode>
              <container>
                <!-- the class data archive is valid only for jars with this time -->
                <filesModificationTime>${bundle.time}</filesModificationTime>
                <entrypoint>
                  <arg>/opt/otedama/bin/otedama</arg>
                </entrypoint>
                <args>
                  <arg>run</arg>
                </args>
                <environment>
                  <LANG>C.UTF-8</LANG>
                  <POOL_PLUGINS>/var/lib/otedama/plugins</POOL_PLUGINS>
                  <OTEDAMA_DATA>/var/lib/otedama</OTEDAMA_DATA>
                  <OTEDAMA_LISTEN>0.0.0.0:3333</OTEDAMA_LISTEN>
                  <OTEDAMA_HTTP>0.0.0.0:8080</OTEDAMA_HTTP>
                </environment>
                <ports>
                  <port>3333</port>
                  <port>8080</port>
                </ports>
                <user>10001:10001</user>
                <volumes>
                  <volume>/var/lib/otedama</volume>
                  <volume>/tmp</volume>
                </volumes>
                <workingDirectory>/var/lib/otedama</workingDirectory>
              </container>
            </configuration>
            <executions>
              <execution>
                <id>image</id>
                <phase>package</phase>
                <goals>
                  <goal>buildTar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- a Debian package: ./mvnw package -Dpool-only -Pdeb -->
      <id>deb</id>
      <properties>
        <bundle.phase>package</bundle.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>deb-needs-linux</id>
                <phase>validate</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <fail message="The Debian package contains a Java runtime for this host, so it must be built on Linux">
                      <condition>
                        <not>
                          <os name="Linux" />
                        </not>
                      </condition>
                    </fail>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.vafer</groupId>
            <artifactId>jdeb</artifactId>
            <version>${jdeb.plugin.version}</version>
            <configuration>
              <deb>${packages}/otedama-pool.deb</deb>
              <controlDir>${project.basedir}/packaging/debian/control</controlDir>
              <attach>false</attach>
              <!-- the class data archive is valid only for jars with this time -->
              <outputTimestamp>${bundle.time}</outputTimestamp>
              <dataSet>
                <data>
                  <src>${bundle}</src>
                  <type>directory</type>
                  <excludes>jvm.options,**/bin/*,runtime/lib/jspawnhelper,${bundle.excludes}</excludes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/opt/otedama</prefix>
                    <filemode>644</filemode>
                  </mapper>
                </data>
                <data>
                  <src>${bundle}</src>
                  <type>directory</type>
                  <includes>bin/otedama,bin/otedama-pool,runtime/bin/*,runtime/lib/jspawnhelper</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/opt/otedama</prefix>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <!-- Java prefers this name to its own cacerts, so the host's trust store applies where it has one -->
                  <type>link</type>
                  <linkName>/opt/otedama/runtime/lib/security/jssecacerts</linkName>
                  <linkTarget>/etc/ssl/certs/java/cacerts</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <src>${project.basedir}/packaging/debian/otedama</src>
                  <type>file</type>
                  <dst>/usr/bin/otedama</dst>
                  <mapper>
                    <type>perm</type>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <!-- scripts for released packages use this name -->
                  <type>link</type>
                  <linkName>/usr/bin/otedama-pool</linkName>
                  <linkTarget>/usr/bin/otedama</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/opt/otedama/jvm.options</linkName>
                  <linkTarget>/etc/otedama/jvm.options</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/share/bash-completion/completions/otedama</linkName>
                  <linkTarget>/opt/otedama/completion/otedama.bash</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <src>${project.basedir}/packaging/debian/_otedama</src>
                  <type>file</type>
                  <dst>/usr/share/zsh/vendor-completions/_otedama</dst>
                </data>
                <data>
                  <src>${project.basedir}/packaging/serve</src>
                  <type>file</type>
                  <dst>/opt/otedama/serve</dst>
                  <mapper>
                    <type>perm</type>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <src>${project.basedir}/packaging/otedama.service</src>
                  <type>file</type>
                  <dst>/usr/lib/systemd/system/otedama.service</dst>
                </data>
                <data>
                  <src>${project.basedir}/packaging/otedama-signer@.service</src>
                  <type>file</type>
                  <dst>/usr/lib/systemd/system/otedama-signer@.service</dst>
                </data>
                <data>
                  <src>${project.basedir}/pool.yaml</src>
                  <type>file</type>
                  <dst>/usr/share/doc/otedama-pool/pool.yaml</dst>
                </data>
                <data>
                  <src>${project.basedir}/../LICENSE</src>
                  <type>file</type>
                  <dst>/usr/share/doc/otedama-pool/copyright</dst>
                </data>
                <data>
                  <type>template</type>
                  <paths>
                    <path>/opt/otedama/plugins</path>
                    <!-- postinst creates the settings, because dpkg would replace and purge files of the package -->
                    <path>/etc/otedama</path>
                  </paths>
                </data>
              </dataSet>
            </configuration>
            <executions>
              <execution>
                <id>deb</id>
                <phase>package</phase>
                <goals>
                  <goal>jdeb</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- writes the packages to the release directory, next to the modules' jars; see the root POM -->
      <id>release</id>
      <properties>
        <packages>${release.directory}</packages>
        <manual.site>${release.directory}/manual</manual.site>
      </properties>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-failsafe-plugin</artifactId>
              <configuration>
                <systemPropertyVariables>
                  <manual.site>${manual.site}</manual.site>
                </systemPropertyVariables>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <!-- Add no plugin that the parent lists before this one, such as the resources plugin. Maven would run it, and
                 the plugins of the profiles image and deb, before the runnable jar is built. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>distribution-archive</id>
                <phase>package</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <copy file="${runnable}/otedama-pool.jar" todir="${packages}" overwrite="true" />
                    <copy todir="${packages}" overwrite="true">
                      <fileset dir="${runnable}" includes="otedama-replica/* otedama-kafka/* otedama-chronicle/*" />
                    </copy>
                    <zip destfile="${packages}/otedama-pool.zip">
                      <zipfileset dir="${distribution}" prefix="otedama" excludes="bin/otedama bin/otedama-pool plugins/*" />
                      <zipfileset dir="${distribution}" prefix="otedama" includes="bin/otedama bin/otedama-pool" filemode="755" />
                    </zip>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <configuration>
              <outputDirectory>${packages}</outputDirectory>
              <outputName>otedama-pool-sbom</outputName>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- starts the packaged pools: ./mvnw -Pimage,deb,package-test verify -pl examples -am -->
      <id>package-test</id>
      <properties>
        <image.base>tar://${runnable}/base.tar</image.base>
        <image.java>bundled</image.java>
        <archive.phase>package</archive.phase>
        <bundle.phase>package</bundle.phase>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <version>${exec.plugin.version}</version>
            <executions>
              <execution>
                <id>base-image</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <executable>${project.basedir}/packaging/base-image.sh</executable>
                  <arguments>
                    <argument>native</argument>
                    <argument>${runnable}/base.tar</argument>
                    <argument>--no-java</argument>
                  </arguments>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
