import type { Transport } from '@wherry/client';
import type { Files, Interaction, Machine } from '../command-line/machine.ts';
import { CommandError } from '../errors/command-error.ts';
import { impersonation } from './impersonation.ts';

/** The texts of the status codes that an API server answers with. */
const statusTexts: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  400: 'Bad Request',
  401: 'Unauthorized',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Method Not Allowed',
  409: 'Conflict',
  410: 'Gone',
  422: 'Unprocessable Entity',
  429: 'Too Many Requests',
  500: 'Internal Server Error',
  503: 'Service Unavailable',
  504: 'Gateway Timeout',
};

/** A machine without a kubeconfig, whose only server is that of a simulation. It serves one command. */
export function simulatedMachine(
  platform: Files & Partial<Interaction>,
  server: string,
  open: () => Transport,
): Machine {
  return {
    ...platform,
    outcome: {},
    async connect(_, flags) {
      const other = (['kubeconfig', 'context', 'server', 'token'] as const).find((name) => flags[name] !== undefined);
      if (other !== undefined) {
        throw new CommandError(`--${other} cannot be used inside a simulated cluster`);
      }
      const headers = impersonation(flags);
      const inner = open();
      return {
        connection: { server, headers },
        transport: {
          request: (request) => inner.request({ ...request, headers: { ...headers, ...request.headers } }),
          close: () => inner.close(),
        },
        authenticate: () =>
          Promise.reject(
            new CommandError('this command needs real containers and connections, and the cluster is simulated'),
          ),
        namespace: undefined,
        statusText: (code) => statusTexts[code],
      };
    },
  };
}
