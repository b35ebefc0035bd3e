import type { CommandDefinition } from '../../command-line/context.ts';
import { type ConnectionFlags, withConnectionFlags, withPodTimeout } from '../../command-line/flags.ts';

export interface LogFlags extends ConnectionFlags {
  readonly container?: string;
  readonly allContainers?: boolean;
  readonly allPods?: boolean;
  readonly follow?: boolean;
  readonly previous?: boolean;
  readonly timestamps?: boolean;
  readonly tail?: string;
  readonly since?: string;
  readonly sinceTime?: string;
  readonly limitBytes?: string;
  readonly selector?: string;
  readonly prefix?: boolean;
  readonly ignoreErrors?: boolean;
  readonly maxLogRequests: string;
  readonly podRunningTimeout: string;
  readonly insecureSkipTlsVerifyBackend?: boolean;
}

export const logsCommand: CommandDefinition = (parent, context) => {
  withPodTimeout(withConnectionFlags(parent.command('logs')), '20s')
    .description('Print the logs of a container: wherry logs web-1, logs deploy/web --tail=20 -f')
    .argument('[target]', 'pod, or type/name of a workload or service')
    .argument('[container]')
    .option('-c, --container <name>', 'container name')
    .option('--all-containers', 'all containers of the pod')
    .option('--all-pods', 'logs of all pods of the workload, prefixed with their names')
    .option('-f, --follow', 'stream new lines')
    .option('-p, --previous', 'logs of the container’s previous instance')
    .option('--timestamps', 'prefix each line with its timestamp')
    .option('--tail <lines>', 'only the last lines; -1 is all (default: 10 with a selector, else all)')
    .option('--since <duration>', 'only lines newer than this, for example 5m')
    .option('--since-time <time>', 'only lines after this time, for example 2026-01-31T12:00:00Z')
    .option('--limit-bytes <bytes>', 'maximum number of bytes')
    .option('-l, --selector <labels>', 'logs of all pods that match this label selector')
    .option('--prefix', 'prefix each line with its pod and container')
    .option('--ignore-errors', 'continue with the other logs when one fails')
    .option('--insecure-skip-tls-verify-backend', 'let the API server trust any certificate of the kubelet')
    .option('--max-log-requests <count>', 'maximum number of logs to follow concurrently', '5')
    .action(async (target: string | undefined, container: string | undefined, flags: LogFlags) =>
      (await import('./logs.ts')).logs(context, target, container, flags),
    );
};
