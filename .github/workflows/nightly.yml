name: nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  full:
    runs-on: ubuntu-26.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    steps:
      - uses: actions/checkout@v7
        with:
          # The rolling upgrade builds an earlier release from its commit.
          fetch-depth: 0
      - uses: ./.github/actions/linux
      # The official kubelet of these suites is set up for cgroup v1, and runners have v2.
      - run: sudo env "PATH=$PATH" CI=true npm run test:full -- --shard ${{ matrix.shard }}/6 --without oracles/kubelet/changes,oracles/kubelet/cloud-provider
      - uses: ./.github/actions/keep-logs
        if: failure()

  conformance:
    runs-on: ubuntu-26.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/linux
      - name: Take the suite and its kubectl from upstream's image
        run: |
          container=$(docker create registry.k8s.io/conformance:v1.37.0)
          docker cp "$container:/usr/local/bin" "$RUNNER_TEMP/e2e"
          docker rm "$container"
      - run: npm ci
      - run: sudo env "PATH=$PATH" npm run conformance -- --e2e "$RUNNER_TEMP/e2e/e2e.test"
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: conformance
          path: .cache/conformance/reports
          include-hidden-files: true
