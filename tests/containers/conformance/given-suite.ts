// Runs a build of upstream's e2e.test that the user brings. It needs only what Ginkgo 1 and 2 have in common: the flags,
// and the JUnit report.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { run } from '../../harness/run.ts';

/**
 * @returns the flags that this program needs
 * @throws Error if it is not upstream's suite
 */
export async function flagsOfSuite(program: string): Promise<readonly string[]> {
  const { stdout, stderr } = await run(program, ['--help']);
  const help = stdout + stderr;
  if (!help.includes('ginkgo.focus') || !help.includes('report-dir')) {
    throw new Error(
      `${program} is not a build of Kubernetes' e2e.test: its --help lacks --ginkgo.focus or --report-dir`,
    );
  }
  // Ginkgo 2 ends a suite after an hour, and the conformance tests take longer.
  return help.includes('ginkgo.timeout') ? ['--ginkgo.timeout=24h'] : [];
}

/** Runs the tests one after another, with the program's output on the terminal. */
export async function runGivenSuite(program: string, flags: readonly string[], kubeconfig: string, reports: string) {
  rmSync(reports, { recursive: true, force: true });
  mkdirSync(reports, { recursive: true });
  const usual = ['--provider=skeleton', `--kubeconfig=${kubeconfig}`, `--report-dir=${reports}`, '--disable-log-dump'];
  // Upstream's archive and image have the matching kubectl beside the suite.
  const env = { ...process.env, KUBECONFIG: kubeconfig, PATH: `${dirname(program)}:${process.env.PATH}` };
  const [code, signal] = await once(spawn(program, [...usual, ...flags], { env, stdio: 'inherit' }), 'close');
  const files = globSync('junit_*.xml', { cwd: reports }).map((name) => readFileSync(join(reports, name), 'utf8'));
  return readReport(files.join(''), code ?? signal);
}

const entities = { lt: '<', gt: '>', amp: '&', quot: '"', apos: "'" };
const unescaped = (text: string): string =>
  text.replace(/&(?:#(\d+)|(\w+));/g, (whole, code, name) =>
    code ? String.fromCodePoint(code) : (entities[name] ?? whole),
  );

/** A run that ended badly, or in which no test ran, has a failure even if its report has none. */
export function readReport(junit: string, exit: number | string): { passed: number; failed: string[] } {
  const cases = [...junit.matchAll(/<testcase name="([^"]*)"[^>]*?(?:\/>|>(.*?)<\/testcase>)/gs)];
  const failed: string[] = [];
  let passed = 0;
  for (const [, name, body = ''] of cases) {
    if (/<(failure|error)\b/.test(body)) {
      failed.push(unescaped(name));
    }
    // Ginkgo 2 reports the suite's setup and cleanup as cases too.
    else if (!body.includes('<skipped') && !/^\[\w*(BeforeSuite|AfterSuite|DeferCleanup)/.test(name)) {
      passed++;
    }
  }
  if (failed.length === 0 && exit !== 0) {
    failed.push(`the suite ended with ${exit}`);
  }
  if (failed.length === 0 && passed === 0) {
    failed.push('no test ran');
  }
  return { passed, failed };
}
