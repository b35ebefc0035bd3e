import { configDefaults, defineConfig, type TestUserConfig, type ViteUserConfig } from 'vitest/config';
import { repository } from './repository.ts';

/** Node runs the TypeScript itself, from its compile cache. Vite would transform every module again for each suite. */
export const nativeImports = { viteModuleRunner: false, nodeLoader: false };

/** A suite's vitest configuration. Its files run one after another unless it says otherwise. */
export function suiteConfig({ exclude = [], ...test }: TestUserConfig): ViteUserConfig {
  return defineConfig({
    root: repository,
    test: {
      pool: 'forks',
      fileParallelism: false,
      experimental: nativeImports,
      exclude: [...configDefaults.exclude, '**/*.long.test.ts', ...exclude],
      // The reaper of testcontainers is an image from a registry; tests remove their containers themselves.
      env: { TESTCONTAINERS_RYUK_DISABLED: 'true' },
      ...test,
    },
  });
}
