import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/containers/add-ons/*.test.ts'] });
