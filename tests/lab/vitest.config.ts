import { suiteConfig } from '../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/lab/*.test.ts'],
  // More would overload two cores.
  maxConcurrency: 3,
});
