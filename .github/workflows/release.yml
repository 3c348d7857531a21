name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

jobs:
  manual:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Build the manual's site
        run: |
          OTEDAMA_MDBOOK=$(.ci/mdbook)
          export OTEDAMA_MDBOOK
          ./mvnw -B -Pquick,release package -DskipTests -Dmaven.javadoc.skip -Dcyclonedx.skip -Dgpg.skip -pl release/manual -am
      - uses: actions/upload-artifact@v7
        with:
          name: manual
          path: target/release/otedama-*-manual.zip
          if-no-files-found: error
          compression-level: 0
          retention-days: 1

  archive:
    needs: manual
    strategy:
      matrix:
        include:
          - {runner: ubuntu-24.04, archive: otedama-linux-x86_64.tar.gz}
          - {runner: ubuntu-24.04-arm, archive: otedama-linux-aarch64.tar.gz}
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # Temurin is built against an old glibc. A runtime linked from Ubuntu's own JDK would need the runner's.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/download-artifact@v7
        with:
          name: manual
          path: ${{ runner.temp }}
      - name: Build the archive
        run: |
          unzip -q "$RUNNER_TEMP"/otedama-*-manual.zip -d "$RUNNER_TEMP/manual"
          ./mvnw -B -Parchive package -DskipTests -pl examples -am "-Dmanual.site=$RUNNER_TEMP/manual"
      # -Xshare:on makes Java fail if it cannot use the class data archive.
      - name: Mine a block on an older distribution without Java
        run: |
          unpacked=$RUNNER_TEMP/unpacked
          mkdir "$unpacked"
          tar -xzf "examples/target/$ARCHIVE" -C "$unpacked"
          test -f "$unpacked/otedama/manual/index.html"
          otedama() {
            docker run --rm --network none --user 10001 --env JAVA_OPTS=-Xshare:on --volume "$unpacked:/opt:ro" \
              debian:11-slim /opt/otedama/bin/otedama "$@"
          }
          version=$(otedama --version)
          commit=$(git rev-parse HEAD)
          if [[ $version != "otedama-pool ${GITHUB_REF_NAME#v} commit=${commit:0:12} "* ]]; then
            echo "::error::The tag is $GITHUB_REF_NAME at $commit, but the archive contains $version"
            exit 1
          fi
          otedama demo --blocks 3 --listen 127.0.0.1:0 --http 127.0.0.1:0 --data /tmp/demo
        env:
          ARCHIVE: ${{ matrix.archive }}
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.archive }}
          path: examples/target/${{ matrix.archive }}
          if-no-files-found: error
          compression-level: 0
          retention-days: 1

  # The only job that may write to the repository; it runs none of the project's code.
  attach:
    needs: archive
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          merge-multiple: true
      - name: Attach the archives, the manual and their checksums to the release
        run: |
          sha256sum otedama-*.tar.gz otedama-*-manual.zip >SHA256SUMS
          if ! gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "Otedama ${GITHUB_REF_NAME#v}" --notes ""
          fi
          gh release upload "$GITHUB_REF_NAME" --clobber otedama-*.tar.gz otedama-*-manual.zip SHA256SUMS
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
