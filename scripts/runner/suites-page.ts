import { commandOf, type Sets, type Suite } from './suite.ts';

export const suitesPagePath = 'tests/SUITES.md';

const HEAD = `# Suites

A suite's name is its place below \`tests\`, and every command takes the name of any suite. [Tests](README.md) says how to run and add
them. \`npm run test:long\` runs the suites whose names end in \`long\`. \`npm run reference\` writes this page from \`scripts/runner/suites.ts\`.
`;

/** One table for each command. */
export function renderSuitesPage(sets: Sets): string {
  const tables = (['test', 'system', 'full'] as const).map((group) => {
    const rows = sets[group].flat().map(rowOf);
    return `## ${commandOf[group]}\n\n| Suite | What it tests |\n|---|---|\n${rows.join('')}`;
  });
  const gate = [...sets.test, ...sets.system].flat();
  const names = sets.release.flat().flatMap((suite) => (gate.includes(suite) ? [] : `- \`${suite.name}\`\n`));
  const release = `## ${commandOf.release}\n\nIt runs the suites of the first two commands, and these:\n\n${names.join('')}`;
  return [HEAD, ...tables, release].join('\n');
}

function rowOf({ name, what }: Suite): string {
  return `| \`${name}\` | ${what} |\n`;
}
