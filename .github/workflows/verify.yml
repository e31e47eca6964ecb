# Runs lint and tests on Linux, and a build and smoke test on macOS and Windows.
name: verify
on: [push, pull_request]
permissions:
  contents: read
jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        # The extended tests run only for the main branch.
        stage: ${{ fromJSON(github.ref == 'refs/heads/main' && '["budget lint", "verify", "extended"]' || '["budget lint", "verify"]') }}
    runs-on: ubuntu-latest
    env:
      CI_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - name: Install bubblewrap, the sandbox for grading
        run: |
          sudo apt-get update && sudo apt-get install -y bubblewrap
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run ${{ matrix.stage }}
  starts:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: .github/smoke-test
        shell: bash
        timeout-minutes: 30
      - if: runner.os != 'Windows'
        uses: ./
        with:
          protocols: protocols/generator/src/main/resources/dev/ironwright/protocols/generator/project
