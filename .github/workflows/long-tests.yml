# All long tests with all seeds, the stress tests and lint of all files: nightly, and before a release. The nightly run also tries new seeds in every tier.
name: long-tests
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
env:
  # The base seed: 100,000 times the run number at night, and otherwise 0.
  TESTS_SEED: ${{ github.event_name == 'schedule' && format('{0}00000', github.run_number) || '0' }}
jobs:
  long:
    strategy:
      fail-fast: false
      matrix:
        shard: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19]
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - name: Install bubblewrap, the sandbox for grading, and cvc5, which rechecks proofs
        run: |
          sudo apt-get update && sudo apt-get install -y bubblewrap cvc5
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: config/long-tests ${{ matrix.shard }}
  other-tiers:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: sudo apt-get update && sudo apt-get install -y cvc5
      - run: ./mvnw -B -ntp -Pcluster -Dtests.excluded=long,stress -Dtests.seed="$TESTS_SEED" verify
  lint:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: .ci/run all-lint
  stress:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: ./mvnw -B -ntp -Plong -Dtests.included=stress -Dtests.seed="$TESTS_SEED" verify
