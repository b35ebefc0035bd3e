// Finds the errors in the text logs of a machine's daemons. klog's form gives a warning about a failure the same
// severity as an error, so the two are told apart by their messages.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { DaemonLogs } from '../../harness/daemon-logs.ts';
import { repository } from '../../harness/repository.ts';

/** Prints the lines that may be errors. Wherry's have the daemon's name and 0 where upstream has a file and a line. */
export const PRINT_SUSPECT_LINES = `{ journalctl -o cat -u kubelet; cat /var/log/pods/*/*/*.log; } 2>&1 |
  grep -aE 'E[0-9]{4} .* [a-z-]+:0\\] |"level":"error".*"caller":"store"' || [ $? = 1 ]`;

/** Those of the daemons that write klog's form. The store's lines have their own level. */
function errorMessages(): ReadonlySet<string> {
  const files = globSync('packages/*/src/**/*.ts', { cwd: repository, exclude: ['**/*.test.ts', 'packages/store/**'] });
  const source = files.map((file) => readFileSync(join(repository, file), 'utf8')).join('');
  return new Set([...source.matchAll(/ogger\??\.error\([^;']*?,\s+'([^']+)'/g)].map(([, message]) => message));
}

/**
 * The errors among those lines, as the JSON lines that `reportDaemonLogs` reads.
 * @param isOnlyBugs leaves out those without a stack trace, for a cluster that was broken on purpose
 */
export function loggedErrors(lines: string, isOnlyBugs: boolean): DaemonLogs {
  const messages = errorMessages();
  const logs: Record<string, string> = {};
  for (const line of lines.match(/.+/g) ?? []) {
    const [, daemon, msg] = /([a-z-]+)(?::0\] |","msg":)"((?:[^"\\]|\\.)*)"/.exec(line);
    const isBug = /\bstacktrace(=|":)"/.test(line);
    const isError = daemon === 'store' || messages.has(msg) || !line.includes(' err=');
    if (isBug || (isError && !isOnlyBugs)) {
      logs[daemon] = `${logs[daemon] ?? ''}${JSON.stringify({ level: 50, line, msg })}\n`;
    }
  }
  return logs;
}
