import { readFileSync } from 'node:fs';
import type { Cluster } from '../../harness/cluster.ts';
import { run } from '../../harness/run.ts';
import { etcdProgram, kubernetesProgram } from '../peers.ts';

export const DAEMONS = ['store', 'apiserver', 'scheduler', 'controller-manager'] as const;
export type Daemon = (typeof DAEMONS)[number];

export interface Command {
  /** For Wherry's daemons, includes the flags of Node.js. */
  readonly program: readonly string[];
  readonly flags: readonly string[];
  readonly environment: NodeJS.ProcessEnv;
}

interface DaemonRecord {
  readonly spec: { readonly flags: readonly string[] };
  readonly command: readonly string[];
  readonly process: { readonly pid: number };
}

/** With the default limits of 50 and 20 QPS, only the rate limiter would be measured. */
export const RAISED_LIMITS = ['--kube-api-qps=5000', '--kube-api-burst=5000'];

const officialOnly: Readonly<Record<Daemon, readonly string[]>> = {
  store: ['--client-cert-auth', '--peer-client-cert-auth'],
  apiserver: ['--enable-admission-plugins=NodeRestriction'],
  scheduler: [],
  'controller-manager': ['--use-service-account-credentials'],
};

/** The command line with which `wherry up` started a running daemon. */
export function commandOf(cluster: Cluster, daemon: Daemon): Command {
  const { spec, command, process: running }: DaemonRecord = JSON.parse(cluster.read(`run/${daemon}-1.json`));
  const variables = readFileSync(`/proc/${running.pid}/environ`, 'utf8').split('\0').filter(Boolean);
  return {
    program: command.slice(0, -spec.flags.length),
    flags: spec.flags,
    environment: Object.fromEntries(variables.map((text) => text.split(/=(.*)/s, 2))),
  };
}

export function withoutAudit(ours: Command): Command {
  return { ...ours, flags: ours.flags.filter((flag) => !flag.startsWith('--audit-')) };
}

/** The command of the official daemon, with those of Wherry's flags that it supports. By default it has no audit log. */
export async function originalOf(daemon: Daemon, ours: Command): Promise<Command> {
  const program = await (daemon === 'store' ? etcdProgram() : kubernetesProgram(`kube-${daemon}`));
  const { stdout, stderr } = await run(program, ['--help']);
  const known = new Set(`${stdout}${stderr}`.match(/--[\w-]+/g));
  const flags = withoutAudit(ours).flags.filter((flag) => known.has(flag.replace(/=.*/, '')));
  return { program: [program], flags: [...flags, ...officialOnly[daemon]], environment: process.env };
}
