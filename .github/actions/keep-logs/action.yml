name: Keep the logs
description: Uploads the output of each suite, and the daemons' logs of those that failed.
runs:
  using: composite
  steps:
    - run: sudo chmod -R a+rX .cache/test-results
      shell: bash
    - uses: actions/upload-artifact@v7
      with:
        name: logs-${{ github.job }}-${{ strategy.job-index }}
        path: .cache/test-results
        include-hidden-files: true
