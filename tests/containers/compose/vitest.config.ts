import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/containers/compose/**/*.test.ts'],
  testTimeout: 660_000,
  // The first run builds the images.
  hookTimeout: 900_000,
});
