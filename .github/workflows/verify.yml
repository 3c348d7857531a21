name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    # The tests use Debian's coin daemons and Chromium, which Ubuntu does not package.
    container:
      image: debian:12
      options: --init --shm-size=2g
    env:
      LANG: C.UTF-8
      MAVEN_OPTS: -Duser.home=/github/home # where the cache action looks; Java ignores $HOME
    steps:
      - name: Install the JDK and basic tools
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git openjdk-17-jdk-headless procps unzip
      - uses: actions/checkout@v4
      - uses: actions/cache@v4
        with:
          path: ~/.m2
          key: maven-${{ hashFiles('**/pom.xml') }}
          restore-keys: maven-
      - name: Build and test
        run: .ci/run
      - name: Keep the test reports of a failed run
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: "**/target/*-reports"
