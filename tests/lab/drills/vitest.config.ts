import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/lab/drills/*.test.ts'],
  // The first start builds an image.
  testTimeout: 1_800_000,
});
