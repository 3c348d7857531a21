name: verify

on:
  push:
    branches: [main]
  pull_request:
  schedule: # the weekly run is the long tier, one job for each part, with a new seed
    - cron: "17 3 * * 0"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        # Applications embed the jars on Java 17 or newer, and the packages bundle 25.
        java: ["17", "25"]
        part: ${{ fromJSON(github.event_name == 'schedule' && '["clusters", "guides", "monero", "months", "other", "publishing", "recovery", "rounds", "scenarios", "signer"]' || '["ci"]') }}
    # The tests use Debian's coin daemons and Chromium, which Ubuntu does not package.
    container:
      image: debian:12
      options: --init --shm-size=2g
    env:
      LANG: C.UTF-8
      MAVEN_OPTS: -Duser.home=/github/home # where the cache action looks; Java ignores $HOME
    steps:
      - name: Install basic tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git procps unzip
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
      - name: Install micromamba, with which the build gets the validators, mdBook, Gradle and an S3 server
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the release checks take the samples of earlier releases from the history
      - name: Let Git read a checkout that belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/cache@v5
        with:
          path: ~/.m2
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Build and test
        if: github.event_name != 'schedule'
        run: .ci/run
      - name: Run a part of the long tier
        if: github.event_name == 'schedule'
        run: .ci/long ${{ matrix.part }}
        env:
          TEST_SEED: ${{ github.run_id }}
      - name: Keep the test reports of a failed run
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.part }}-${{ matrix.java }}
          path: |
            **/target/*-reports
            target/long
