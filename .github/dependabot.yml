version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: weekly
    versioning-strategy: increase
    groups:
      # No advisory names these packages when Node.js has a security release, so they get a pull request of their own.
      node:
        patterns: [node-linux-*, node-darwin-*, node-bin-*]
      libraries:
        exclude-patterns: [node-linux-*, node-darwin-*, node-bin-*]
        update-types: [minor, patch]
    # The daemons stay on Node.js 26.
    ignore:
      - dependency-name: node-*
        update-types: ['version-update:semver-major']
      # packages/cel/DESIGN.md has the reason.
      - dependency-name: re2js
      - dependency-name: '@types/node'
        update-types: ['version-update:semver-major']

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/*]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ['*']
