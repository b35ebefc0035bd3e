import { configDefaults, defineConfig } from 'vitest/config';
import { commonConfig } from './tests/harness/suite-config.ts';

export default defineConfig({
  test: {
    ...commonConfig,
    include: [
      'packages/*/{src,generate}/**/*.test.ts',
      'tests/{structure,harness/hermetic,harness/linearizability,containers/conformance}/**/*.test.ts',
      'scripts/**/*.test.ts',
    ],
    // These need root, programs of the host, an engine or much time. Other suites run them.
    exclude: [...configDefaults.exclude, '**/*.{host,docker,netns,slow,long}.test.ts'],
    globalSetup: 'tests/harness/hermetic/global-setup.ts',
    setupFiles: [...commonConfig.setupFiles, 'tests/harness/hermetic/setup.ts'],
    // Loading the code anew for each file took three quarters of the time. Nothing here keeps state in modules.
    isolate: false,
    // The default leaves one core unused.
    maxWorkers: '100%',
    testTimeout: 120_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
  },
});
