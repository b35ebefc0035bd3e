import { existsSync, globSync, mkdirSync, mkdtempSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { inject, onTestFinished } from 'vitest';
import { logsIn, reportDaemonLogs } from '../../harness/daemon-logs.ts';
import { repository } from '../../harness/repository.ts';
import { killProcessesOf, processesOf } from './installed-package.ts';

/** The Node.js that started npm. The tests themselves run under the pinned one. */
export const usersNode = process.env['npm_node_execpath'] ?? process.execPath;

/** A user of the installed package for one test: an empty home, and a project that depends on the package. */
export function newUser() {
  const { folder, root } = inject('installed');
  const cwd = mkdtempSync(join(folder, 'user '));
  const home = join(folder, `home-${cwd.slice(-6)}`);
  const temporary = join(home, 'tmp');
  const clusters = join(home, '.wherry');
  mkdirSync(temporary, { recursive: true });
  const link = (name: string, target = join(repository, 'node_modules', name)) => {
    mkdirSync(dirname(join(cwd, 'node_modules', name)), { recursive: true });
    symlinkSync(target, join(cwd, 'node_modules', name));
  };
  link('wherry', root);
  onTestFinished(() => {
    // The clusters that a failed test has left.
    for (const logs of globSync('*/logs', { cwd: clusters })) {
      reportDaemonLogs(dirname(logs), logsIn(join(clusters, logs)));
    }
    killProcessesOf(folder);
  });
  const inherited = Object.keys(process.env).filter((name) =>
    /^(WHERRY_|XDG_|NODE_|VITEST|KUBECONFIG|npm_)/.test(name),
  );
  const environment = {
    ...Object.fromEntries(inherited.map((name) => [name, undefined])),
    HOME: home,
    TMPDIR: temporary,
    PATH: `${dirname(usersNode)}:/usr/bin:/bin`,
    DOCKER_HOST: `unix://${home}/docker.sock`,
  };
  return {
    cwd,
    home,
    environment,
    link,
    write(name: string, text: string) {
      mkdirSync(dirname(join(cwd, name)), { recursive: true });
      writeFileSync(join(cwd, name), text);
      return join(cwd, name);
    },
    /** Processes of the package, folders of clusters, and temporary files. */
    leftovers: () => [
      ...processesOf(root).map(({ command }) => command.join(' ')),
      ...(existsSync(clusters) ? readdirSync(clusters) : []),
      ...readdirSync(temporary),
    ],
  };
}
