import { configDefaults, defineConfig, type TestUserConfig, type ViteUserConfig } from 'vitest/config';
import { repository } from './repository.ts';

/** A suite's vitest configuration. Its files run one after another unless it says otherwise. */
export function suiteConfig({ exclude = [], ...test }: TestUserConfig): ViteUserConfig {
  return defineConfig({
    root: repository,
    test: {
      pool: 'forks',
      fileParallelism: false,
      exclude: [...configDefaults.exclude, '**/*.long.test.ts', ...exclude],
      // The reaper of testcontainers is an image from a registry; tests remove their containers themselves.
      env: { TESTCONTAINERS_RYUK_DISABLED: 'true' },
      ...test,
    },
  });
}
