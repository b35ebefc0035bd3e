import { globSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The licences of bundled libraries, which must accompany every copy of their code.
 * @param libraries folders of npm packages, relative to `root`
 */
export function licenseNotices(root: string, libraries: readonly string[]): string {
  const notices = [...new Set(libraries)].sort().map((library) => readNotice(join(root, library)));
  return ['The programs of Wherry contain these libraries.', ...notices].join(`\n\n${'-'.repeat(80)}\n`);
}

/** The folders of the npm packages that these source files belong to. */
export function bundledLibraries(inputs: readonly string[]): readonly string[] {
  return [...new Set(inputs.flatMap((path) => /^[^:]*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? []))];
}

function readNotice(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => /^(licen[cs]e|notice|copying|copyright)/i.test(entry.name))
    .flatMap((entry) => (entry.isFile() ? entry.name : globSync(`${entry.name}/*`, { cwd: folder })))
    .sort()
    .map((file) => readFileSync(join(folder, file), 'utf8').trim());
  return [`${name} ${version}${typeof license === 'string' ? ` (${license})` : ''}`, ...texts].join('\n\n');
}
