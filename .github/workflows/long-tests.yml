# All long tests and the tests on Spark: nightly, and before a release.
name: long-tests
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        share: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: config/long-tests ${{ matrix.share }}
  spark:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: ./mvnw -B -ntp -Pcluster verify
