import { expect, test } from 'vitest';
import { flagsOfSuite, readReport } from './given-suite.ts';

const setup = '<testcase name="[SynchronizedBeforeSuite]" status="passed"></testcase>';
const passed = '<testcase name="[It] a [Conformance]" classname="e2e" time="1"></testcase>';
const skipped = '<testcase name="b">\n<skipped message="skipped"></skipped>\n</testcase>';
const failed = '<testcase name="c &#39;d&#39; &amp; e">\n<failure type="failed">&lt;skipped&gt;</failure></testcase>';

test.each([
  [`${setup}<testcase name="short"/>${passed}${skipped}${failed}`, 1, { passed: 2, failed: ["c 'd' & e"] }],
  [setup + passed + skipped, 0, { passed: 1, failed: [] }],
  [passed, 'SIGKILL', { passed: 1, failed: ['the suite ended with SIGKILL'] }],
  [setup + skipped, 0, { passed: 0, failed: ['no test ran'] }],
  ['', 2, { passed: 0, failed: ['the suite ended with 2'] }],
])('reads report %#', (junit, exit, outcome) => expect(readReport(junit, exit)).toEqual(outcome));

test('refuses another program', () => expect(flagsOfSuite(process.execPath)).rejects.toThrow('is not a build of'));
