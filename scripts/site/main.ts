// npm run site [-- <folder>] [--no-docs] [--progress]: writes the playground and the manual as static files.
import { existsSync, readdirSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { bundledLibraries, licenseNotices } from '../../packages/cli/src/bundles/license-notices.ts';
import { releaseVersion, versionWithCommit } from '../../packages/cli/src/bundles/release-version.ts';
import { replaceFiles } from '../../packages/cli/src/bundles/replace-files.ts';
import { WRITTEN_FILES } from '../../packages/clusters/src/host/written-files.ts';
import { SITE_MARKER } from '../../packages/playground/src/course/site.ts';
import { root } from './browser-bundle.ts';
import { brokenLinks, type Files } from './manual/links.ts';
import { playgroundFiles } from './playground.ts';

try {
  const options = { docs: { type: 'boolean', default: true }, progress: { type: 'boolean' } } as const;
  const { positionals, values } = parseArgs({ options, allowPositionals: true, allowNegative: true });
  const out = resolve(process.env['INIT_CWD'] ?? '.', positionals[0] ?? join(root, '.cache/site'));
  const isEarlierSite = [SITE_MARKER, WRITTEN_FILES].some((name) => existsSync(join(out, name)));
  if (existsSync(out) && readdirSync(out).length > 0 && !isEarlierSite) {
    throw new Error(`Cannot write the site to ${out}: the folder is neither empty nor an earlier site`);
  }
  const tell = (text: string) => {
    if (values.progress) {
      process.stdout.write(`${text}\n`);
    }
  };
  const files = await siteFiles(values.docs, tell);
  await replaceFiles(
    out,
    [...files].map(([path, content]) => ({ path, mode: 0o644, content: Buffer.from(content) })),
    (text) => process.stderr.write(`${text}\n`),
  );
  if (!values.progress) {
    process.stdout.write(`${out}\n`);
  }
} catch (error) {
  if (!(error instanceof Error)) {
    throw error;
  }
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 1;
}

/** @param tell gets a sentence for each part that is done */
async function siteFiles(withDocs: boolean, tell: (text: string) => void): Promise<Files> {
  const version = versionWithCommit(releaseVersion(root));
  const [playground, manual] = await Promise.all([
    playgroundFiles(version).then((built) => {
      tell('The playground is bundled');
      return built;
    }),
    withDocs ? import('./manual/manual.ts').then(({ manualFiles }) => manualFiles(root, version, tell)) : [],
  ]);
  const libraries = [...bundledLibraries(playground.inputs), ...(withDocs ? ['node_modules/pagefind'] : [])];
  const files: Files = new Map([[SITE_MARKER, `${version}\n`], ...playground.files, ...manual]);
  files.set('LICENSE.txt', await readFile(join(root, 'LICENSE')));
  files.set('THIRD-PARTY-NOTICES.txt', licenseNotices(root, libraries));
  const broken = brokenLinks(files);
  if (broken.length > 0) {
    throw new Error(`The manual has broken links:\n${broken.join('\n')}`);
  }
  return files;
}
