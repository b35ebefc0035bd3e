import { spawn } from 'node:child_process';
import { existsSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gateNames, gateTable } from '@wherry/formats';
import { eventually } from '../../harness/eventually.ts';

export interface OfficialOptions {
  readonly program: string;
  readonly port: number;
  /** The home of the cluster whose store and certificates it uses. Its pid file and log are kept there too. */
  readonly home: string;
}

/** Allows anonymous requests to the same paths as Wherry: health and version. */
const authentication = `apiVersion: apiserver.config.k8s.io/v1
kind: AuthenticationConfiguration
anonymous:
  enabled: true
  conditions: [{ path: /healthz }, { path: /livez }, { path: /readyz }, { path: /version }]
`;

/** Starts the server. It shares Wherry's store, CAs and keys, but keeps separate objects. */
export function startOfficialApiserver({ program, port, home }: OfficialOptions): void {
  const pidFile = join(home, 'official.pid');
  const configuration = join(home, 'authentication.yaml');
  writeFileSync(configuration, authentication);
  const log = openSync(join(home, 'official.log'), 'w');
  const child = spawn(program, flags(home, port, configuration), { detached: true, stdio: ['ignore', log, log] });
  child.unref();
  writeFileSync(pidFile, String(child.pid));
}

export async function stopOfficialApiserver(home: string): Promise<void> {
  const pidFile = join(home, 'official.pid');
  const pid = runningPid(pidFile);
  if (pid === undefined) {
    return;
  }
  process.kill(pid, 'SIGKILL');
  await eventually('the official API server is gone', async () => {
    if (runningPid(pidFile) !== undefined) {
      throw new Error(`Process ${pid} is still there`);
    }
  });
  rmSync(pidFile);
}

/** The pid in the file, if that process is still this program. */
function runningPid(pidFile: string): number | undefined {
  if (!existsSync(pidFile)) {
    return undefined;
  }
  const pid = Number(readFileSync(pidFile, 'utf8'));
  const command = `/proc/${pid}/cmdline`;
  return existsSync(command) && readFileSync(command, 'utf8').includes('kube-apiserver') ? pid : undefined;
}

/** With this value of `--feature-gates` Wherry stores all that it can validate. `gates.test.ts` has the defaults. */
export const storingGates = [...gateNames().filter((name) => gateTable[name].isStored), 'ContainerStopSignals']
  .map((gate) => `${gate}=true`)
  .join(',');

/** With these flags the official server has the resources and fields that Wherry has. */
export const sameApis = [
  '--runtime-config=api/all=true,resource.k8s.io/v1alpha3/resourcepoolstatusrequests=false',
  `--feature-gates=${storingGates}`,
];

function storeUrl(home: string): string {
  const { ports } = JSON.parse(readFileSync(join(home, 'cluster.json'), 'utf8')) as {
    readonly ports: { readonly stores: readonly { readonly client: number }[] };
  };
  return ports.stores.map(({ client }) => `https://127.0.0.1:${client}`).join(',');
}

function flags(home: string, port: number, configuration: string): readonly string[] {
  const pki = (file: string) => join(home, 'pki', file);
  return [
    `--etcd-servers=${storeUrl(home)}`,
    '--etcd-prefix=/official',
    `--etcd-cafile=${pki('etcd/ca.crt')}`,
    `--etcd-certfile=${pki('apiserver-etcd-client.crt')}`,
    `--etcd-keyfile=${pki('apiserver-etcd-client.key')}`,
    '--bind-address=127.0.0.1',
    `--secure-port=${port}`,
    `--tls-cert-file=${pki('apiserver.crt')}`,
    `--tls-private-key-file=${pki('apiserver.key')}`,
    `--client-ca-file=${pki('ca.crt')}`,
    `--service-account-key-file=${pki('sa.pub')}`,
    `--service-account-signing-key-file=${pki('sa.key')}`,
    '--service-account-issuer=https://kubernetes.default.svc.cluster.local',
    '--service-cluster-ip-range=10.96.0.0/12',
    '--authorization-mode=Node,RBAC',
    '--enable-bootstrap-token-auth=true',
    '--enable-admission-plugins=NodeRestriction,OwnerReferencesPermissionEnforcement',
    '--allow-privileged',
    '--logging-format=json',
    `--authentication-config=${configuration}`,
    ...sameApis,
  ];
}
