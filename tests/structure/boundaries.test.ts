import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { boundaries, codeOnly, isTestSupport, matches, readSources, root, type Source } from './sources.ts';

const sources = readSources('packages').filter(({ path }) => path.includes('/src/'));
const production = sources.filter(({ path }) => !path.endsWith('.test.ts'));
const packageOf = (path: string): string => path.split('/')[1] ?? '';

/** Offences as `file: what`, so that a failing run says what to change. */
function offences(of: readonly Source[], find: (source: Source) => readonly string[]): string[] {
  return of.flatMap((source) => find(source).map((what) => `${source.path}: ${what}`));
}

describe('boundaries', () => {
  it('finds sources to check', () => {
    expect(production.length).toBeGreaterThan(20);
    expect(new Set(production.map(({ path }) => packageOf(path)))).toEqual(new Set(Object.keys(boundaries.packages)));
  });

  it('lets each package import only what boundaries.json allows, and only by its entry point', () => {
    const found = offences(sources, ({ path, imports }) => {
      const allowed = boundaries.packages[packageOf(path)] ?? [];
      return imports
        .filter(({ specifier }) => specifier.startsWith('@wherry/'))
        .map(({ specifier }) => specifier.slice('@wherry/'.length))
        .filter((wanted) => !allowed.includes(wanted));
    });
    expect(found).toEqual([]);
  });

  it("names a module's numbers and strings in upper case, and begins a line with each tag of a comment", () => {
    const constant = /^(?:export )?const [a-z]\w* = (?:-?[\d_.]+n?|'[^']*');$/gm;
    const tag = /^ *(?:\/\*)?\* .* @(?:param|returns|throws|default)\b.*/gm;
    const written = production.filter(({ path }) => !isTestSupport(path));
    expect(offences(written, ({ text }) => [...(text.match(constant) ?? []), ...(text.match(tag) ?? [])])).toEqual([]);
  });

  it('reads certificates in one place, so that no two readers can find two identities', () => {
    const readers = production.filter(
      ({ path }) => !path.includes('/testing/') && !path.endsWith('tls/verify-peer.ts'),
    );
    const other = /getPeer\w*Certificate|X509Certificate|\.authorized\b|rejectUnauthorized: (?!false)/g;
    expect(offences(readers, ({ text }) => codeOnly(text).match(other) ?? [])).toEqual([]);
  });

  it('lets no package reach into another by path', () => {
    const found = offences(sources, ({ path, imports }) =>
      imports
        .filter(({ specifier }) => specifier.startsWith('.'))
        .map(({ specifier }) => join(path, '..', specifier))
        .filter((target) => !target.startsWith(`packages/${packageOf(path)}/`)),
    );
    expect(found).toEqual([]);
  });

  it('keeps pure folders free of I/O, clocks, randomness and async', () => {
    for (const folder of boundaries.pureFolders) {
      expect(existsSync(join(root, folder)), folder).toBe(true);
    }
    const pure = production.filter(({ path }) => boundaries.pureFolders.some((folder) => matches(path, folder)));
    const found = offences(pure, ({ text, imports }) => [
      ...imports.filter(({ specifier }) => specifier.startsWith('node:')).map(({ specifier }) => specifier),
      ...(codeOnly(text).match(/\basync\b|\bawait\b|\bnew Date\(\)|\bprocess\.\w+/g) ?? []),
    ]);
    expect(found).toEqual([]);
  });

  it("touches the host's clock, randomness, environment and console only in named files", () => {
    const guarded = production.filter(({ path }) => !boundaries.hostAccess.some((allowed) => matches(path, allowed)));
    // A socket's own timeout (`socket.setTimeout`) is the kernel's idea of silence, not a timer of ours.
    const banned =
      /\bDate\.now\b|\bnew Date\(\)|\bMath\.random\b|(?<!\.)\bset(?:Timeout|Interval|Immediate)\b|\bprocess\.(?:env|argv)\b|\bconsole\.\w+/g;
    expect(offences(guarded, ({ text }) => codeOnly(text).match(banned) ?? [])).toEqual([]);
  });

  it('asks for a mitigation only where a daemon is assembled', () => {
    const others = production.filter(({ path }) => !path.endsWith('/mitigations.ts'));
    expect(offences(others, ({ text }) => codeOnly(text).match(/\bisMitigated\(/g) ?? [])).toEqual([]);
  });

  it('has no subclass of String, which makes V8 look up string methods slowly in the whole process', () => {
    expect(offences(production, ({ text }) => codeOnly(text).match(/\bclass\b.* extends String\b/g) ?? [])).toEqual([]);
  });

  it("keeps the simulation out of the CLI's bundle", () => {
    const ofCli = production.filter(({ path }) => packageOf(path) === 'cli');
    const asValue =
      /^import (?!type )[^;]*'@wherry\/(simulation|playground)|import\('@wherry\/(simulation|playground)/gm;
    expect(offences(ofCli, ({ text }) => text.match(asValue) ?? [])).toEqual([]);
  });

  it("lets only the CLI's providers ask whether a cluster is in a container or on machines", () => {
    const question = /\bread(?:Container|Machines)Record\(|\bhasRecord\(\w+, '(?:container|machines)'/g;
    // `state` names the files, and a drill always runs on machines.
    const mayAsk =
      /^packages\/(cli\/src\/(clusters|container|machines|drills)\/|clusters\/src\/state\/folder-contents)/;
    const others = production.filter(({ path }) => !mayAsk.test(path));
    expect(offences(others, ({ text }) => text.match(question) ?? [])).toEqual([]);
  });

  it('lets only the API server import the store, and the simulation, which runs both', () => {
    const users = sources.filter(({ imports }) =>
      imports.some(({ specifier }) => specifier.startsWith('@wherry/store')),
    );
    const others = users.map(({ path }) => packageOf(path)).filter((name) => name !== 'simulation');
    expect(new Set(others)).toEqual(new Set(['apiserver']));
  });
});

describe('layout', () => {
  const names = /^(utils?|common|helpers?|misc)(\.ts)?$/;

  it('names no folder or file after nothing', () => {
    expect(offences(sources, ({ path }) => path.split('/').filter((part) => names.test(part)))).toEqual([]);
  });

  it('has a DESIGN.md in every package', () => {
    const missing = Object.keys(boundaries.packages).filter(
      (name) => !existsSync(join(root, 'packages', name, 'DESIGN.md')),
    );
    expect(missing).toEqual([]);
  });

  it('has every package in the lock file, without which npm ci refuses a fresh clone', () => {
    const { packages } = JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')) as { packages: object };
    expect(Object.keys(boundaries.packages).filter((name) => !(`packages/${name}` in packages))).toEqual([]);
  });

  it('leaves no unfinished marks', () => {
    const mark = new RegExp(
      `\\b(${['TO', 'FIX'].map((start) => `${start}${start === 'TO' ? 'DO' : 'ME'}`).join('|')}|XXX|HACK)\\b|@ts-(?:ignore|expect-error)`,
      'g',
    );
    expect(offences(sources, ({ text }) => text.match(mark) ?? [])).toEqual([]);
  });
});
