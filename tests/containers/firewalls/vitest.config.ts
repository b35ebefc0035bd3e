import { suiteConfig } from '../../harness/suite-config.ts';

/** A real cluster on machines with other versions of nft, and with none. */
export default suiteConfig({
  include: ['tests/containers/firewalls/*.test.ts'],
});
