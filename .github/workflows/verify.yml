# SPDX-License-Identifier: Apache-2.0
#
# Runs what every change must pass. All steps are in .ci/run, so that they can be run on any machine.
name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: 3.10.3
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
      # The test of the chart needs root. A pull request waits only for the short run.
      - run: >-
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository"
          .ci/run ${{ github.event_name == 'push' && '--all' || '' }}
      - name: Keep the reports of failed tests
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: '**/target/*-reports/'
