# The checks that take too long for every change.
name: weekly
on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    runs-on: ubuntu-24.04
    container:
      image: ${{ matrix.image }}
      options: --init   # collects the processes that the tests kill
    timeout-minutes: 150
    strategy:
      fail-fast: false
      matrix:
        image: ["debian:12", "debian:13"]
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates make
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$PWD"   # the checkout belongs to another user than the container's
      - run: .ci/run --all
  long:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init   # collects the processes that the tests kill
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        target: [validate, fuzz]
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates make libclang-rt-dev
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$PWD"   # the checkout belongs to another user than the container's
      - run: .ci/run packages
      - run: make ${{ matrix.target }}
      - if: failure() && matrix.target == 'fuzz'
        uses: actions/upload-artifact@v6
        with:
          name: fuzz-findings
          path: |
            build/fuzz/*.log
            build/fuzz/*-crash-*
            build/fuzz/*-leak-*
            build/fuzz/*-oom-*
            build/fuzz/*-timeout-*
