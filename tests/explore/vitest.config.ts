import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/explore/**/*.test.ts'],
  testTimeout: 900_000,
});
