import { suiteConfig } from '../../harness/suite-config.ts';

/** It tags and prunes images: run it through `npm run test:full -- containers/tilt`, which gives it an engine of its own. */
export default suiteConfig({ include: ['tests/containers/tilt/*.test.ts'] });
