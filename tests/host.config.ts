import { suiteConfig } from './harness/suite-config.ts';

/** The tests beside the code that need root on Linux, IPv6 or a program of the host. */
export default suiteConfig({ include: ['{packages/*/src,scripts}/**/*.host.test.ts'], isolate: false });
