import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({
  include: ['tests/simulation/control-plane/**/*.test.ts'],
  // The code of all daemons is loaded and compiled once.
  isolate: false,
});
