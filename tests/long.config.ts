import { defineConfig } from 'vitest/config';
import { repository } from './harness/repository.ts';
import { commonConfig } from './harness/suite-config.ts';

export default defineConfig({
  root: repository,
  test: {
    include: ['{packages,tests}/**/*.long.test.ts'],
    pool: 'forks',
    setupFiles: commonConfig.setupFiles,
    maxWorkers: '100%',
    testTimeout: 1_800_000,
    hookTimeout: 600_000,
  },
});
