<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the Javadoc site and each module's Javadoc jar. Maven supplies the class path and the project's properties. -->
<project name="javadoc">
  <dirname property="here" file="${ant.file.javadoc}" />
  <property name="checkout" location="${here}/../.." />
  <property name="work" location="${project.build.directory}/javadoc" />
  <property name="sources" location="${work}/sources" />

  <target name="site">
    <property name="modules" value="*" />
    <property name="scope" value="test" /> <!-- the parent POM gives JUnit that scope, and the contracts import it -->
    <property name="title" value="Otedama ${project.version} API" />
    <property name="pages" location="${release.directory}/javadoc" />
    <antcall target="pages" inheritRefs="true" />
    <zip destfile="${release.directory}/otedama-${project.version}-javadoc.zip" basedir="${pages}" modificationtime="2026-01-01T00:00:00" />
  </target>

  <available property="has.code" file="${project.build.sourceDirectory}" />
  <target name="jar" if="has.code">
    <property name="modules" value="${project.artifactId}" />
    <property name="scope" value="compile" />
    <property name="title" value="${project.name} ${project.version} API" />
    <property name="pages" location="${work}/pages" />
    <property name="jar" location="${project.build.directory}/${project.artifactId}-${project.version}-javadoc.jar" />
    <antcall target="pages" inheritRefs="true" />
    <delete file="${jar}" />
    <zip destfile="${jar}" basedir="${pages}" modificationtime="2026-01-01T00:00:00">
      <fileset dir="${project.build.directory}/licence" />
    </zip>
    <attachartifact file="${jar}" classifier="javadoc" type="jar" />
  </target>

  <target name="pages" depends="select, document, placeholder" />

  <!-- The javadoc tool cannot filter by annotation, so it reads a filtered copy of the sources. -->
  <target name="select">
    <delete dir="${work}" quiet="true" />
    <delete dir="${pages}" quiet="true" />
    <!-- Turns each unqualified export of the core into a pattern like those of released-api.txt. -->
    <loadfile property="core.exports" srcFile="${checkout}/otedama-core/src/main/java/module-info.java" encoding="UTF-8">
      <filterchain>
        <tokenfilter>
          <containsregex pattern="^ *exports ([a-z0-9.]+);$" replace="\1" />
          <replacestring from="." to="/" />
          <replaceregex pattern="^(.+)$" replace="otedama-core/src/main/java/\1/*.java," />
        </tokenfilter>
        <striplinebreaks />
      </filterchain>
    </loadfile>
    <copy todir="${sources}" encoding="UTF-8">
      <fileset dir="${checkout}" includes="${core.exports}" includesfile="${here}/released-api.txt">
        <or>
          <filename name="${modules}/**" />
          <filename name="testing/${modules}/**" />
          <!-- Every module links to the core and inherits its comments. It must be documented too, because the javadoc of
               JDK 17 crashes on a type nested in a record that is only on the source path. -->
          <filename name="otedama-core/**" />
        </or>
        <not>
          <containsregexp expression="^@Internal\b" />
        </not>
      </fileset>
      <filterchain>
        <tokenfilter>
          <filetokenizer />
          <!-- Only the last comment before a member's annotations counts. -->
          <replaceregex pattern="^((?: +@.*\R)*? +@Internal\b)" replace="/** @hidden */\1" flags="gm" />
          <replaceregex pattern="&lt;h2&gt;Implementation&lt;/h2&gt;.*?\*/" replace="*/" flags="s" />
          <!-- The page of serialized forms would list a package's hidden exceptions too. -->
          <replaceregex pattern="\*/(\R)(?=@NullMarked\Rpackage)" replace="\1 * @serial exclude */\1" />
        </tokenfilter>
      </filterchain>
    </copy>
    <fileset id="shown" dir="${sources}">
      <containsregexp expression="^public " />
    </fileset>
    <pathconvert property="own.types" setonempty="false">
      <intersect>
        <fileset refid="shown" />
        <fileset dir="${sources}" includes="${modules}/**,testing/${modules}/**" />
      </intersect>
    </pathconvert>
    <pathconvert property="shown.types" refid="shown" pathsep="|">
      <chainedmapper>
        <flattenmapper />
        <globmapper from="*.java" to="*" />
      </chainedmapper>
    </pathconvert>
  </target>

  <target name="document" if="own.types">
    <!-- In a module's overview, the types of other modules are named without a link. -->
    <copy file="${here}/overview.html" todir="${work}" encoding="UTF-8">
      <filterchain>
        <replaceregex pattern="\{@link [a-z0-9.]++(?!(?:${shown.types})\b)" replace="{@code " flags="g" />
        <expandproperties />
      </filterchain>
    </copy>
    <path id="source.roots">
      <dirset dir="${sources}" includes="**/src/main/java" />
    </path>
    <javadoc destdir="${pages}" overview="${work}/overview.html" windowtitle="${title}" classpathref="maven.${scope}.classpath" source="${maven.compiler.release}" encoding="UTF-8" docencoding="UTF-8" useexternalfile="true" failonerror="true">
      <!-- ShownApiTest reports missing comments, because doclint would also demand a tag for every parameter. -->
      <arg line="-quiet -notimestamp -Werror -Xdoclint:all,-missing -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC" />
      <!-- Given a sourcepath element, Ant would document every package on it. -->
      <arg value="-sourcepath" />
      <arg pathref="source.roots" />
      <fileset refid="shown" />
      <group title="Run a pool" packages="io.otedama,io.otedama.pool.embed,io.otedama.spring,io.otedama.event,io.otedama.error,io.otedama.metrics,io.otedama.pipeline,io.otedama.security*,io.otedama.gateway*,io.otedama.upstream" />
      <group title="Pay miners" packages="io.otedama.account,io.otedama.ledger,io.otedama.payment" />
      <group title="Write a plug-in" packages="io.otedama.payout,io.otedama.simulator,io.otedama.plugin,io.otedama.pow,io.otedama.family" />
      <group title="Write an adapter" packages="io.otedama.spi,io.otedama.chain,io.otedama.session,io.otedama.share" />
      <group title="Use the built-in adapters" packages="io.otedama.node,io.otedama.node.rpc,io.otedama.node.wallet,io.otedama.storage*,io.otedama.stratum*" />
      <group title="Test and measure" packages="io.otedama.test,io.otedama.contract,io.otedama.jmh,io.otedama.node.regtest" />
    </javadoc>
  </target>

  <!-- Maven Central requires a Javadoc jar even of a module that shows no type. -->
  <target name="placeholder" unless="own.types">
    <copy file="${here}/no-api.html" tofile="${pages}/index.html" />
  </target>
</project>
