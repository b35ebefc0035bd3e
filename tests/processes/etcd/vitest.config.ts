import { suiteConfig } from '../../harness/suite-config.ts';

export default suiteConfig({ include: ['tests/processes/etcd/*.test.ts'] });
