// The table of suites, and those rules of the gate that can be read from the tests' text. tests/README.md has them all.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { configOf, filesOf, filesOfOthers, suitesOf } from '../../scripts/runner/suite.ts';
import { sets } from '../../scripts/runner/suites.ts';
import { renderSuitesPage, suitesPagePath } from '../../scripts/runner/suites-page.ts';
import { testSeed } from '../harness/seed.ts';
import { codeOnly, root, withoutComments } from './sources.ts';

const find = (patterns, exclude = []) => globSync(patterns, { cwd: root, exclude: ['**/node_modules', ...exclude] });
const read = (path) => withoutComments(readFileSync(join(root, path), 'utf8'));

const suites = await Promise.all(
  suitesOf(sets)
    .filter(({ program }) => program === undefined)
    .map(async (suite) => {
      const config = (await import(join(root, configOf(suite)))).default.test;
      const excluded = [...(config.exclude ?? []), ...filesOfOthers(suite, suitesOf(sets))];
      const own = filesOf(suite);
      return { suite, config, files: own.length > 0 ? own : find(config.include, excluded) };
    }),
);

it('runs each test file in exactly one suite', () => {
  // `npm run test:vm` has a command of its own.
  const all = find(['{packages,scripts,tests}/**/*.test.ts'], ['tests/containers/vm']);
  expect(suites.flatMap(({ files }) => files).sort()).toEqual(all.sort());
});

it('installs no package for npm test', () => {
  expect(sets.test.flat().filter(({ packages }) => packages !== undefined)).toEqual([]);
});

it('has no test in npm test that asks for root, or skips by anything but the operating system', () => {
  const files = suites.flatMap(({ suite, files }) => (sets.test.flat().includes(suite) ? files : []));
  const condition = /\.(runIf|skipIf)\((?!((process\.platform|platform\(\)) === 'linux'|isLinux|onEtcd)\))/;
  const dependsOnHost = (text) => condition.test(text) || /\bgete?uid(\?\.)?\(\) [!=]== 0/.test(text);
  expect(files.filter((path) => dependsOnHost(read(path)))).toEqual([]);
});

it('has a current tests/SUITES.md: "npm run reference" rewrites it', () => {
  expect(readFileSync(join(root, suitesPagePath), 'utf8')).toBe(renderSuitesPage(sets));
});

it('has a file in each suite', () => {
  expect(suites.filter(({ files }) => files.length === 0).map(({ suite }) => suite.name)).toEqual([]);
});

describe('the gate', () => {
  const gate = [...sets.test, ...sets.system].flat();
  /** Its test files and the test support that they import, each with its text. */
  const texts = new Map(
    suites.flatMap(({ suite, files }) => (gate.includes(suite) ? files.map((path) => [path, read(path)]) : [])),
  );
  for (const [path, text] of texts) {
    for (const [, specifier] of text.matchAll(/^(?:import|\}) (?!type ).*?from '(\.[^']+\.ts)'/gm)) {
      const imported = join(dirname(path), specifier);
      if (/^tests\/|\/testing\//.test(imported) && !texts.has(imported)) {
        texts.set(imported, read(imported));
      }
    }
  }
  texts.delete('tests/structure/suites.test.ts');
  const filesWith = (matches) => [...texts].flatMap(([path, text]) => (matches(text) ? [path] : []));

  it('gives fast-check the seed of the run, in every suite', () => {
    expect(fc.readConfigureGlobal().seed).toBe(testSeed());
    const without = suites.filter(({ config }) => !config.setupFiles?.includes('tests/harness/seed-setup.ts'));
    expect(without.map(({ suite }) => suite.name)).toEqual([]);
  });

  it('has no test that overrides that seed, or calls Math.random', () => {
    const overrides = (code) => /\bfc\.(assert|check|sample)\(/.test(code) && /[{,]\s*seed\s*[:,}]/.test(code);
    const isUnseeded = (code) => overrides(code) || /\bMath\.random\b|\bconfigureGlobal\(/.test(code);
    expect(filesWith((text) => isUnseeded(codeOnly(text)))).toEqual([]);
  });

  it('has no retries', () => {
    expect(suites.filter(({ config }) => config.retry !== undefined)).toEqual([]);
    expect(filesWith((text) => /\b(it|test|describe)\b[^\n]*\{ retry:/.test(codeOnly(text)))).toEqual([]);
  });

  it('starts its clusters with long timers', () => {
    const starting = (text) => /\bnew (Compose)?Cluster\(/.test(codeOnly(text)) && /\/harness\//.test(text);
    expect(filesWith(starting)).toContain('tests/containers/nodes/nodes.test.ts');
    expect(filesWith((text) => starting(text) && !/\blongTimers/.test(text))).toEqual([]);
  });
});
