import { configDefaults, defineConfig } from 'vitest/config';
import { nativeImports } from './tests/harness/suite-config.ts';

export default defineConfig({
  test: {
    include: [
      'packages/*/{src,generate}/**/*.test.ts',
      'tests/{structure,linearizability}/**/*.test.ts',
      'scripts/**/*.test.ts',
    ],
    // These need root, a kernel or an engine: the suites kubelet and netns run them. The long ones are test:long's.
    exclude: [...configDefaults.exclude, '**/*.{docker,netns,long}.test.ts'],
    pool: 'forks',
    experimental: nativeImports,
    // Loading the code anew for each file took three quarters of the time. Nothing here keeps state in modules.
    isolate: false,
    testTimeout: 20_000,
    hookTimeout: 30_000,
    // One second, the usual time, is nothing on a busy machine.
    expect: { poll: { timeout: 15_000 } },
  },
});
