import { suiteConfig } from '../harness/suite-config.ts';

/** It tags and prunes images: run it through `npm run test:full -- tilt`, which gives it an engine of its own. */
export default suiteConfig({ include: ['tests/tilt/*.test.ts'] });
