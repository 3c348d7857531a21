<?xml version="1.0" encoding="UTF-8"?>
<!-- Adds a Java runtime and a class data archive to the distribution. examples/pom.xml calls these targets. -->
<project name="otedama-runtime" xmlns:if="ant:if">
  <dirname property="here" file="${ant.file.otedama-runtime}" />
  <property name="home" location="${root}/opt/otedama" />
  <property name="programs" value="bin/otedama bin/otedama-pool runtime/bin/* runtime/lib/jspawnhelper" />
  <condition property="own-libraries" value="**/Linux/x86_64/*.so **/linux-x86?64/*.so **/*_epoll_x86_64.so">
    <os name="Linux" arch="amd64" />
  </condition>
  <condition property="own-libraries" value="**/Linux/aarch64/*.so **/linux-aarch64/*.so **/*_epoll_aarch_64.so">
    <os name="Linux" arch="aarch64" />
  </condition>

  <target name="bundle" depends="copy,drop-foreign-libraries,stamp,link,completion,train,name-archive,dump,dump-profiles" />

  <target name="copy">
    <delete dir="${root}" />
    <copy todir="${home}">
      <fileset dir="${distribution}" excludes="plugins/**" />
    </copy>
    <mkdir dir="${home}/plugins" />
    <copy file="${here}/dump.options" todir="${home}/cds" />
    <chmod dir="${home}/bin" excludes="*.cmd" perm="755" />
  </target>

  <!-- The runnable jar has native libraries for many platforms, and the runtime is for one. -->
  <target name="drop-foreign-libraries" if="own-libraries">
    <delete file="${home}/otedama-pool.jar" />
    <zip destfile="${home}/otedama-pool.jar">
      <zipfileset src="${distribution}/otedama-pool.jar" excludes="**/*.so **/*.dll **/*.dylib **/*.jnilib **/*.a" />
      <zipfileset src="${distribution}/otedama-pool.jar" includes="${own-libraries}" />
    </zip>
  </target>

  <!-- The class data archive records this time, so every package has to keep it. -->
  <target name="stamp">
    <touch datetime="${bundle.time}" pattern="yyyy-MM-dd'T'HH:mm:ssX">
      <fileset dir="${home}" />
    </touch>
  </target>

  <target name="link">
    <fail message="runtime.jdk must be the directory of a JDK, but ${jdk} has no bin/jlink">
      <condition>
        <resourcecount count="0">
          <fileset dir="${jdk}" includes="bin/jlink*" erroronmissingdir="false" />
        </resourcecount>
      </condition>
    </fail>
    <!-- Java 24 and newer warn about libraries that use sun.misc.Unsafe or native code -->
    <loadfile property="release" srcfile="${jdk}/release" />
    <condition property="options" value="'--add-options=--sun-misc-unsafe-memory-access=allow --enable-native-access=ALL-UNNAMED'" else="">
      <matches string="${release}" pattern="JAVA_VERSION=.(2[4-9]|[3-9][0-9])" />
    </condition>
    <!-- Java 25 and newer can store method profiles, so that their compilers start where the training run ended -->
    <condition property="stores-profiles">
      <matches string="${release}" pattern="JAVA_VERSION=.(2[5-9]|[3-9][0-9])" />
    </condition>
    <!-- In Java 17 and 21, the algorithm of RandomGenerator.getDefault() is in a module of its own -->
    <condition property="random-module" value="--add-modules=jdk.random" else="">
      <available file="${jdk}/jmods/jdk.random.jmod" />
    </condition>
    <!-- Modules stay uncompressed, because the packages compress them better. -->
    <exec executable="${jdk}/bin/jlink" failonerror="true">
      <!-- what a plug-in may expect of a Java runtime -->
      <arg value="--add-modules=java.se,jdk.charsets,jdk.dynalink,jdk.httpserver,jdk.localedata,jdk.nio.mapmode,jdk.xml.dom,jdk.zipfs" />
      <!-- TLS, and the logins and name lookups of Kafka and PostgreSQL -->
      <arg value="--add-modules=jdk.crypto.cryptoki,jdk.crypto.ec,jdk.naming.dns,jdk.naming.rmi,jdk.security.auth,jdk.security.jgss" />
      <!-- the network libraries, SIMD scrypt, and sessionStore: chronicle -->
      <arg value="--add-modules=jdk.net,jdk.unsupported,jdk.incubator.vector,jdk.compiler" />
      <!-- the command profile, JMX, jcmd and debuggers -->
      <arg value="--add-modules=jdk.attach,jdk.management.jfr,jdk.management.agent,jdk.jcmd,jdk.jdwp.agent" />
      <arg line="--no-header-files --no-man-pages ${random-module} ${options}" />
      <!-- only javac's release option reads it -->
      <arg value="--exclude-files=**/ct.sym" />
      <arg value="--output=${home}/runtime" />
    </exec>
    <!-- the JDK's default archive, for a JVM that is started without the pool's -->
    <exec executable="${home}/runtime/bin/java" failonerror="true" output="${root}/default-dump.log">
      <arg line="-Xshare:dump -Xmx256m -XX:+UseG1GC" />
    </exec>
  </target>

  <target name="completion">
    <mkdir dir="${home}/completion" />
    <exec executable="${home}/runtime/bin/java" failonerror="true" output="${home}/completion/otedama.bash" logerror="true">
      <arg line="-XX:TieredStopAtLevel=1 -jar" />
      <arg file="${home}/otedama-pool.jar" />
      <arg value="completion" />
    </exec>
  </target>

  <target name="train">
    <property name="profiles" location="${root}/training/profiles.aotconf" />
    <exec executable="${jdk}/bin/java" failonerror="true">
      <arg line="-XX:TieredStopAtLevel=1 --class-path" />
      <arg file="${home}/otedama-pool.jar" />
      <arg file="${here}/TrainingRun.java" />
      <arg file="${root}/training" />
      <arg file="${home}/runtime/bin/java" />
      <arg file="${home}/otedama-pool.jar" />
      <arg file="${home}/cds/classlist" />
      <arg file="${here}/TrainingCrowd.java" if:set="stores-profiles" />
      <arg file="${profiles}" if:set="stores-profiles" />
    </exec>
  </target>

  <target name="name-archive">
    <!-- bin/otedama looks for the archive under the jar's modification time -->
    <loadresource property="modified">
      <string value="${bundle.time}" />
      <filterchain>
        <deletecharacters chars="-:Z" />
      </filterchain>
    </loadresource>
  </target>

  <target name="dump" unless="stores-profiles">
    <!-- Java 17 needs the recorded path to lead to the jar; this one does so from the image's working directory -->
    <mkdir dir="${root}/var/lib/otedama" />
    <exec executable="${home}/runtime/bin/java" dir="${root}/var/lib/otedama" failonerror="true" output="${root}/dump.log">
      <arg value="@${home}/cds/dump.options" />
      <arg value="-XX:SharedClassListFile=${home}/cds/classlist" />
      <arg value="-XX:SharedArchiveFile=${home}/cds/${modified}.jsa" />
      <arg line="-cp ../../../opt/otedama/otedama-pool.jar" />
    </exec>
  </target>

  <!-- An ahead-of-time cache is a class data archive with method profiles. -->
  <target name="dump-profiles" if="stores-profiles">
    <exec executable="${home}/runtime/bin/java" failonerror="true" output="${root}/dump.log">
      <arg line="-XX:AOTMode=create -XX:+UseG1GC -Xmx1g" />
      <!-- Cached adapters are machine code for this host's CPU, and Java 25 crashes if another CPU lacks an instruction -->
      <arg line="-XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching" />
      <arg value="-XX:AOTConfiguration=${profiles}" />
      <arg value="-XX:AOTCache=${home}/cds/${modified}.aot" />
      <arg value="-cp" />
      <arg file="${home}/otedama-pool.jar" />
    </exec>
  </target>

  <target name="archive">
    <condition property="system" value="windows">
      <os family="windows" />
    </condition>
    <condition property="system" value="macos" else="linux">
      <os family="mac" />
    </condition>
    <condition property="processor" value="x86_64" else="${os.arch}">
      <os arch="amd64" />
    </condition>
    <mkdir dir="${packages}" />
    <delete file="${packages}/otedama-${system}-${processor}.tar.gz" />
    <tar destfile="${packages}/otedama-${system}-${processor}.tar.gz" compression="gzip" longfile="posix">
      <tarfileset dir="${home}" prefix="otedama" excludes="${programs} ${bundle.excludes}" />
      <tarfileset dir="${home}" prefix="otedama" includes="${programs}" filemode="755" />
    </tar>
  </target>
</project>
