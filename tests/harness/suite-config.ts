import { configDefaults, defineConfig, type TestUserConfig, type ViteUserConfig } from 'vitest/config';
import { DEADLINE_MS } from './deadline.ts';
import { repository } from './repository.ts';

/** What all suites have in common. */
export const commonConfig = {
  pool: 'forks',
  // Node runs the TypeScript itself, from its compile cache. Vite would transform every module again for each suite.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: ['tests/harness/seed-setup.ts'],
  // Longer than the deadline of one wait, whose error says what did not happen.
  testTimeout: 3 * DEADLINE_MS,
  hookTimeout: 3 * DEADLINE_MS,
  expect: { poll: { timeout: DEADLINE_MS } },
  // A run's summary has a failure's message but not its diff, and the default cuts the values in it at 40 characters.
  chaiConfig: { truncateThreshold: 800 },
} satisfies TestUserConfig;

/** A suite's vitest configuration. Its files run one after another unless it says otherwise. */
export function suiteConfig({ exclude = [], ...test }: TestUserConfig): ViteUserConfig {
  return defineConfig({
    root: repository,
    test: {
      ...commonConfig,
      fileParallelism: false,
      exclude: [...configDefaults.exclude, '**/*.long.test.ts', ...exclude],
      // The reaper of testcontainers is an image from a registry; tests remove their containers themselves.
      env: { TESTCONTAINERS_RYUK_DISABLED: 'true' },
      ...test,
    },
  });
}
