name: gate

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/linux
      # The official kubelet of that suite is set up for cgroup v1, and runners have v2.
      - run: sudo env "PATH=$PATH" .ci/run --without oracles/kubelet
      - uses: ./.github/actions/keep-logs
        if: failure()

  # As the runner's ordinary user, starting from each later Node.js.
  user:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-24.04, node: 22 }
          - { os: ubuntu-24.04, node: 26 }
          - { os: macos-15, node: 24 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          check-latest: true
      - run: npm test
