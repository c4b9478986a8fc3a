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
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      # The test of the chart needs root. A pull request waits only for the short run.
      - run: >-
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository"
          .ci/run ${{ github.event_name == 'push' && '--all' || '' }}
      - name: Keep the reports of failed tests
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: '**/target/*-reports/'

  jdk-25:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B verify -Plint
