import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { bugs } from '@wherry/presets';
import { expect, it } from 'vitest';
import { tourLines } from '../harness/typed-lines.ts';
import { exercises, patched } from '../lab/exercises/copy.ts';
import { root } from './sources.ts';

const DESIGN_WORDS_MAX = 1_000;
const CHAPTER_WORDS_MAX = 2_400;
const TOUR_COMMANDS_MAX = 15;

const pages = globSync(['*.md', '{docs,deploy,examples,tests}/**/*.md', 'packages/*/*.md'], { cwd: root });
const read = (path) => (existsSync(join(root, path)) ? readFileSync(join(root, path), 'utf8') : '');
const countWords = (text) => text.match(/\S*[\p{L}\p{N}]\S*/gu).length;
const proseOf = (page) => read(page).replace(/^```[\s\S]*?^```/gm, '');

/** The anchors that GitHub gives a page's headings. */
const anchorsOf = (page) =>
  [...proseOf(page).matchAll(/^#+ (.*)/gm)].map(([, heading]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-'),
  );

it('has no link to a missing file or heading', () => {
  expect(pages).toContain('README.md');
  const dead = pages.flatMap((page) =>
    [...proseOf(page).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)]*))?\)/g)].flatMap(([link, path, anchor]) => {
      const target = path === '' ? page : join(page, '..', path);
      const works = existsSync(join(root, target)) && (anchor === undefined || anchorsOf(target).includes(anchor));
      return works ? [] : [`${page}: ${link}`];
    }),
  );
  expect(dead).toEqual([]);
});

/** Two Deployments, as kubectl names them, and a page in kubeadm's repository. */
const foreignPaths = ['deploy/echo', 'deploy/web', 'docs/ha-considerations.md'];

it('names no missing path, in its prose or in its commands', () => {
  const files = globSync('{packages,tests,scripts,deploy,examples}/**/*.{ts,tsx,mjs}', {
    cwd: root,
    exclude: ['**/node_modules'],
  });
  // A page may shorten the path of a source file, by leaving out its beginning and `src`.
  const shortened = (path) => `/${path}`.replace('/src/', '/');
  const sourcePaths = files.map(shortened);
  const isSourceFile = (path) => sourcePaths.some((each) => each.endsWith(shortened(path)));

  const missing = pages.flatMap((page) => {
    const text = read(page);
    const fromRoot = text.match(/(?<![\w./-])(packages|tests|scripts|deploy|examples|docs)\/[\w./-]*\w/g) ?? [];
    const sourceFiles = text.match(/(?<=`)\w[\w./-]*\.(tsx?|mjs)(?=`)/g) ?? [];
    const paths = [
      ...fromRoot.filter((path) => !existsSync(join(root, path))),
      ...sourceFiles.filter((path) => !isSourceFile(path)),
    ];
    return paths.filter((path) => !foreignPaths.includes(path)).map((path) => `${page}: ${path}`);
  });
  expect(missing).toEqual([]);
});

it(`keeps each DESIGN.md within ${DESIGN_WORDS_MAX} words`, () => {
  const designs = pages.filter((page) => page.endsWith('DESIGN.md'));
  expect(designs.filter((page) => countWords(proseOf(page)) > DESIGN_WORDS_MAX)).toEqual([]);
});

it.each(exercises)('keeps chapter %s short, and the patches of its exercise current', (exercise) => {
  expect(countWords(proseOf(`docs/learn/${exercise}.md`))).toBeLessThanOrEqual(CHAPTER_WORDS_MAX);
  const started = new Map(patched(exercise, 'start', read));
  expect(patched(exercise, 'solution', (path) => started.get(path) ?? read(path))).not.toEqual([]);
});

const guide = read('docs/learn/reading-guide.md').split('## Where to go next')[0];

it.each(guide.match(/packages\/[\w/-]+\.ts/g))('opens %s with its problem, idea and invariant', (path) => {
  const [head] = /^(\/\/.*\n)*/.exec(read(path));
  expect(head).toMatch(/The problem\..*The idea\..*The invariant\..*Upstream: /s);
  expect(head.trimEnd().split('\n').length).toBeLessThanOrEqual(20);
  for (const [, experiment] of head.matchAll(/wherry lab run ([\w-]+)/g)) {
    expect(globSync(`packages/lab/experiments/[0-9][0-9]-${experiment}.yaml`, { cwd: root }), experiment).toHaveLength(
      1,
    );
  }
  for (const [, bug] of head.matchAll(/--bug ([\w-]+)/g)) {
    expect(bugs.map(({ name }) => name)).toContain(bug);
  }
});

it("states the package's version wherever it states one", () => {
  const { version } = JSON.parse(read('package.json'));
  expect(read('README.md')).toContain(`wherry-${version}.tgz`);
  expect(read('SECURITY.md')).toContain(`| ${version.replace(/\.\d+$/, '')} | Supported`);
  expect(read('packages/store/src/service/requests.ts')).toContain(`STORE_VERSION = '${version}'`);
});

it(`has a tour of at most ${TOUR_COMMANDS_MAX} commands, on one cluster and in one spelling`, () => {
  expect(tourLines().length).toBeLessThanOrEqual(TOUR_COMMANDS_MAX);
  const [first, ...lines] = tourLines();
  expect(first).toBe('unset KUBECONFIG WHERRY_CLUSTER');
  expect([lines[0], lines.at(-1)]).toEqual([expect.stringMatching(/^\.\/wherry up/), './wherry down --delete']);
  expect(lines.filter((line) => !/^(\.\/wherry|curl) /.test(line) || line.includes('--name'))).toEqual([]);
  // It would overrule the name of every later cluster.
  expect(read('README.md')).not.toContain('export KUBECONFIG');
});
