#!/usr/bin/env bash
# Compares what an embedded pool and a Javalin server cost an application at its start.
# Run ./mvnw install -Dpool-only=libraries first. To measure other versions in the same run, pass the absolute paths of
# folders that hold their jars and slf4j-simple.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

pom_value() {
  sed -n "s:.*<$1>\(.*\)</$1>.*:\1:p" "$here/../../pom.xml" | sed -n 1p
}

# Copies an artifact and its dependencies into a folder of its name.
resolve() {
  cat >pom.xml <<POM
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>bench</groupId><artifactId>startup</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>$(pom_value slf4j.version)</version></dependency>
  </dependencies>
</project>
POM
  "$here/../../mvnw" -B -q dependency:copy-dependencies -DoutputDirectory="$2"
}

resolve io.javalin javalin 7.3.0
resolve io.otedama otedama-pool "$(pom_value version)"
resolve io.otedama otedama-testkit "$(pom_value version)"
javac -proc:none -cp 'javalin/*:otedama-pool/*:otedama-testkit/*' -d . "$here/Starts.java"
java -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp '.:otedama-testkit/*' Starts javalin otedama-pool "$@"
