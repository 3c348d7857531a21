#!/usr/bin/env bash
# Builds a Java 17 base image from Debian packages, for hosts that cannot reach an image registry:
#   examples/packaging/base-image.sh amd64 base.tar (or arm64, or native), then build with -Dimage.base=tar://$PWD/base.tar
# With --no-java as the third argument, it is a base for the bundled runtime (-Dimage.java=bundled).
set -euo pipefail
arch=$1
if [[ $arch == native ]]; then
  arch=$(dpkg --print-architecture)
fi
tar=$(realpath "$2")
java=true
if [[ ${3:-} == --no-java ]]; then
  java=false
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

packages=(base-files bash coreutils grep libacl1 libattr1 libc6 libgcc-s1 libgmp10 libpcre2-8-0 libselinux1
  libstdc++6 libtinfo6 zlib1g)
if $java; then
  packages+=(java-common openjdk-17-jre-headless)
fi
bash "$(dirname "$0")/debian-files.sh" "$arch" "$work/root" "${packages[@]}"
ln -s bash "$work/root/bin/sh"
# Java's trust store is generated at install time, so no package contains it
if $java && [[ -e /etc/ssl/certs/java/cacerts ]]; then
  install -D -m 644 /etc/ssl/certs/java/cacerts "$work/root/etc/ssl/certs/java/cacerts"
fi

cd "$work"
tar --sort=name --mtime=@0 --owner=0 --group=0 --numeric-owner -C root -cf layer.tar .
layer=$(sha256sum layer.tar | cut -d ' ' -f 1)
gzip -n -1 layer.tar
cat >config.json <<END
{"architecture": "$arch", "os": "linux", "rootfs": {"type": "layers", "diff_ids": ["sha256:$layer"]},
 "config": {"Env": ["PATH=/usr/bin:/bin:/usr/lib/jvm/java-17-openjdk-$arch/bin"]}}
END
echo '[{"Config": "config.json", "RepoTags": ["java:17"], "Layers": ["layer.tar.gz"]}]' >manifest.json
tar -cf "$tar" manifest.json config.json layer.tar.gz
