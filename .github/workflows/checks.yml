# Runs the same script as every developer: .ci/run.
name: checks
on: [push, pull_request]
permissions:
  contents: read
jobs:
  debian:
    runs-on: ubuntu-24.04
    container:
      image: ${{ matrix.image }}
      options: --init   # collects the processes that the tests kill
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        image: ["debian:12", "debian:13"]
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates make
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0   # the linters compare the files with earlier commits
      - run: git config --global --add safe.directory "$PWD"   # the checkout belongs to another user than the container's
      - run: .ci/run
