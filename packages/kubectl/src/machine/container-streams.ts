import { resources } from '@wherry/api';
import { objectPath } from '@wherry/client';
import type { Interaction } from '../command-line/machine.ts';
import { runRemote } from '../pods/remote-command.ts';

export const streamContainer: Interaction['streamContainer'] = (session, request) => {
  const { name = '', namespace } = request.pod.metadata ?? {};
  const isTerminal = request.tty && process.stdin.isTTY === true;
  if (request.tty && request.stdin && !isTerminal && !request.quiet) {
    session.terminal.err('Unable to use a TTY - input is not a terminal or the right kind of file');
  }
  const tty = isTerminal && request.stdin;
  const query = new URLSearchParams({ container: request.container, stdout: 'true', stderr: String(!tty) });
  for (const arg of request.command) query.append('command', arg);
  if (request.stdin) query.set('stdin', 'true');
  if (tty) query.set('tty', 'true');
  const path = `${objectPath(resources.pods, name, namespace, request.kind)}?${query}`;
  return runRemote(session, path, { stdin: request.stdin, tty });
};
