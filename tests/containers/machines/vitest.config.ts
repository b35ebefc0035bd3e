import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/containers/machines/**/*.test.ts'],
  // The first `up` builds the image.
  testTimeout: 1_500_000,
  hookTimeout: 1_500_000,
});
