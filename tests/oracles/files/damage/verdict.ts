import type { Case } from './cases.ts';
import { namedFiles, signsOf } from './signs.ts';
import type { Outcome } from './site.ts';

/** @returns what is wrong with Wherry's outcome */
export function problemsOf({ files, isWhileRunning }: Case, official: Outcome, wherry: Outcome): readonly string[] {
  const lastWords = wherry.complaints.at(-1) ?? 'nothing';
  if (official.exitCode !== wherry.exitCode) {
    return [`upstream ${endOf(official)}, Wherry ${endOf(wherry)} (it logs ${lastWords})`];
  }
  const problems: string[] = [];
  for (const [question, answer] of Object.entries(official.probe ?? {})) {
    const own = wherry.probe?.[question];
    if (own !== answer) {
      problems.push(`${question}: upstream ${answer}, Wherry ${own}`);
    }
  }
  // A daemon that cannot start names the file, also where upstream does not.
  const failsToStart = wherry.exitCode !== undefined && !isWhileRunning;
  const wanted = failsToStart ? files.map(({ name }) => name) : namedFiles(official.complaints, files);
  const missing = [
    ...wanted.filter((name) => !namedFiles(wherry.complaints, files).includes(name)),
    ...signsOf(official.complaints).filter((sign) => !signsOf(wherry.complaints).includes(sign)),
  ];
  if (missing.length > 0) {
    problems.push(`the log lacks "${missing.join('", "')}" (it has ${lastWords})`);
  }
  return problems;
}

function endOf({ exitCode }: Outcome): string {
  return exitCode === undefined ? 'runs' : `exits with ${exitCode}`;
}
