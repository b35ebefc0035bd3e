import { matchesGlob } from 'node:path';

/** The Markdown files of the manual. */
export const sources = ['*.md', '{docs,deploy,examples,tests}/**/*.md', 'packages/*/*.md'];

/** The sidebar. A page is listed at the first pattern that matches it, and the last pattern matches every page. */
const topics: Readonly<Record<string, readonly string[]>> = {
  Start: ['README.md', ...docs('playground console troubleshooting')],
  'The course': docs('lab/[0-9]* lab/challenges'),
  'The failure lab': docs('lab/README simulation lab/*'),
  Using: docs(
    'command-line clients library nodes pods networking scheduling devices vertical-pod-autoscaling hollow-nodes',
  ),
  Extending: docs('custom-resources admission api-server'),
  Running: [
    ...docs('platforms security configuration runtimes containers official'),
    'deploy/README.md',
    ...docs('three-hosts upgrading store etcd certificates authentication encryption'),
  ],
  Reference: docs('reference limits performance'),
  'The source': ['ARCHITECTURE.md', ...docs('reading-guide'), 'CONTRIBUTING.md'],
  Packages: ['packages/**'],
  'Test suites': ['tests/**'],
  More: ['**'],
};

function docs(names: string): string[] {
  return names.split(' ').map((name) => `docs/${name}.md`);
}

export interface Topic {
  readonly title: string;
  /** Markdown files. */
  readonly pages: readonly string[];
}

export function navigation(pages: readonly string[]): readonly Topic[] {
  const unlisted = new Set(pages.toSorted(new Intl.Collator('en', { numeric: true }).compare));
  const take = (pattern: string) => [...unlisted].filter((page) => matchesGlob(page, pattern) && unlisted.delete(page));
  return Object.entries(topics)
    .map(([title, patterns]) => ({ title, pages: patterns.flatMap(take) }))
    .filter(({ pages }) => pages.length > 0);
}
