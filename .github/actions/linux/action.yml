name: Prepare Linux
description: Node.js, micromamba for the official programs, the programs of a node, and the keys of Debian's archive. The suites install the rest.
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    - run: sudo apt-get update && sudo apt-get install -y --no-install-recommends nftables conntrack busybox-static debian-archive-keyring
      shell: bash
