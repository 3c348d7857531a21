#!/usr/bin/env bash
# Unpacks packages from the host's apt sources, without their dependencies: debian-files.sh ARCHITECTURE FOLDER PACKAGE...
set -euo pipefail
arch=$1
folder=$2
shift 2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

apt=(apt-get -q -o APT::Sandbox::User=root)
if [[ $arch != "$(dpkg --print-architecture)" ]]; then
  mkdir -p "$work"/lists/partial "$work"/cache/archives/partial
  apt+=(-o "APT::Architecture=$arch" -o "APT::Architectures=$arch" -o "Dir::State::Lists=$work/lists"
    -o "Dir::Cache=$work/cache" -o Dir::State::status=/dev/null)
  "${apt[@]}" update
fi
mkdir -p "$work/debs" "$folder"
(cd "$work/debs" && "${apt[@]}" download "$@")
for deb in "$work"/debs/*.deb; do
  dpkg-deb -x "$deb" "$folder"
done
