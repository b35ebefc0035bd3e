import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/simulation/store/**/*.test.ts'],
  // Injected bugs are removed after each test, so files can share their modules.
  isolate: false,
});
