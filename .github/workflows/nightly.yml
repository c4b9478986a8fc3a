# SPDX-License-Identifier: Apache-2.0
#
# Runs the third tier of tests: seeded bugs, red gates, bounds, fuzzing and long worlds (docs/testing.md).
name: nightly

on:
  schedule:
    - cron: '23 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    runs-on: ubuntu-latest
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests of earlier releases
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/install promtool=prometheus cc=gcc ip=iproute2
      # Without root, the tests of alerts and with network namespaces are skipped.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" mvn -B -Pnightly verify
      - uses: mamba-org/setup-micromamba@v3
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/chart -m nightly
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" KUBERNETES_VERSION=1.25 .ci/chart -m ''
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" dist/release
      - name: Keep the reports of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: '**/target/*-reports/'
