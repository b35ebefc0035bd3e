import { resources } from '@wherry/api';
import { objectPath } from '@wherry/client';
import type { Interaction, StreamRequest } from '../command-line/machine.ts';
import { DEFAULT_DETACH_KEYS } from '../pods/detach-keys.ts';
import { runRemote } from '../pods/remote-command.ts';

export const streamContainer: Interaction['streamContainer'] = async (session, request) => {
  const { name = '', namespace } = request.pod.metadata ?? {};
  const isTerminal = request.tty && process.stdin.isTTY === true;
  if (request.tty && request.stdin && !isTerminal && !request.quiet) {
    session.terminal.err('Unable to use a TTY - input is not a terminal or the right kind of file');
  }
  const tty = isTerminal && request.stdin;
  const query = new URLSearchParams({ container: request.container, stdout: 'true', stderr: String(!tty) });
  for (const arg of request.command) {
    query.append('command', arg);
  }
  if (request.stdin) {
    query.set('stdin', 'true');
  }
  if (tty) {
    query.set('tty', 'true');
  }
  const path = `${objectPath(resources.pods, name, namespace, request.kind)}?${query}`;
  const detachKeys = request.kind === 'attach' ? request.detachKeys || DEFAULT_DETACH_KEYS : undefined;
  const code = await runRemote(session, path, { stdin: request.stdin, tty, detachKeys });
  if (request.kind === 'attach' && tty && !request.quiet) {
    session.terminal.out(howToResume(request));
  }
  return code;
};

function howToResume({ pod, container }: StreamRequest): string {
  const command = `wherry attach ${pod.metadata?.name} -c ${container} -n ${pod.metadata?.namespace} -i -t`;
  if (pod.spec?.ephemeralContainers?.some(({ name }) => name === container) === true) {
    return `Session ended, the ephemeral container will not be restarted but may be reattached using '${command}' if it is still running`;
  }
  return `Session ended, resume using '${command}' command`;
}
