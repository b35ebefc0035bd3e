// npm run site [-- <folder>] [--no-docs]: writes the playground and the manual as static files.
import { existsSync, readdirSync } from 'node:fs';
import { readFile, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { bundledLibraries, licenseNotices } from '../../packages/cli/src/bundles/license-notices.ts';
import { writeFiles } from '../../packages/cli/src/bundles/release.ts';
import { releaseVersion, versionWithCommit } from '../../packages/cli/src/bundles/release-version.ts';
import { root } from './browser-bundle.ts';
import { playgroundFiles } from './playground.ts';

const notices = 'THIRD-PARTY-NOTICES.txt';

try {
  const options = { docs: { type: 'boolean', default: true } } as const;
  const { positionals } = parseArgs({ options, allowPositionals: true, allowNegative: true });
  const out = resolve(process.env['INIT_CWD'] ?? '.', positionals[0] ?? join(root, '.cache/site'));
  if (existsSync(out) && readdirSync(out).length > 0 && !existsSync(join(out, notices)))
    throw new Error(`Cannot write the site to ${out}: the folder is neither empty nor an earlier site`);
  const { files, inputs } = await playgroundFiles(versionWithCommit(releaseVersion(root)));
  files.set('LICENSE.txt', await readFile(join(root, 'LICENSE')));
  files.set(notices, licenseNotices(root, bundledLibraries(inputs)));
  await rm(join(out, 'assets'), { recursive: true, force: true });
  await writeFiles(
    out,
    [...files].map(([path, content]) => ({ path, mode: 0o644, content: Buffer.from(content) })),
  );
  process.stdout.write(`${out}\n`);
} catch (error) {
  if (!(error instanceof Error)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}
