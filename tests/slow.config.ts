import { suiteConfig } from './harness/suite-config.ts';

/** The tests beside the code whose file takes 15 seconds or more. */
export default suiteConfig({
  include: ['{packages/*/src,scripts}/**/*.slow.test.ts'],
  isolate: false,
});
