// The hollow nodes of an experiment: one unit on the first control plane, which impersonates them as its administrator.
import { join } from 'node:path';
import { hollowNodeNames, timings } from '@wherry/presets';
import { PROGRAMS_FOLDER } from '../bundles/programs.ts';
import { nodeFlags } from '../daemons/node-flags.ts';
import { HOLLOW_HEALTH_PORT, HOLLOW_UNIT } from '../kubeadm/observe.ts';
import { ADMIN_KUBECONFIG, PROGRAMS, RELEASE_FOLDER } from './installer/paths.ts';
import type { Machine } from './machine.ts';
import type { Tuning } from './tuning.ts';

const PKI = '/etc/kubernetes/pki';
/** The machine's own kubelet has 10250. */
const PORT = 10_260;

/** A machine's programs are found by the names of their processes, and Node.js overwrites that of its `--title`. */
const NAMING = '--import=data:text/javascript,process.title="hollow-nodes"';

const START = `
printf %s "$2" >"$1"
systemctl enable --quiet --now hollow-nodes
shift 2
for node in "$@"; do kubectl wait --for=create --timeout=2m "node/$node"; done
kubectl wait --for=condition=Ready --timeout=2m node "$@"`;

export async function startHollowNodes(
  machine: Machine,
  { hollowNodes, profile, hollowFlags = [] }: Tuning,
): Promise<void> {
  const command = [
    ...[join(PROGRAMS, 'node'), NAMING, ...nodeFlags('hollow-nodes')],
    join(RELEASE_FOLDER, PROGRAMS_FOLDER, 'hollow-nodes/main.mjs'),
    `--kubeconfig=${ADMIN_KUBECONFIG}`,
    `--hollow-nodes=${hollowNodes}`,
    `--client-ca-file=${PKI}/ca.crt`,
    // kubeadm's API server does not verify the certificates of kubelets.
    `--tls-cert-file=${PKI}/apiserver.crt`,
    `--tls-private-key-file=${PKI}/apiserver.key`,
    ...['--address=127.0.0.1', '--listen-on-node-addresses=true', `--port=${PORT}`],
    `--healthz-port=${HOLLOW_HEALTH_PORT}`,
    ...timings[profile].hollowNodes,
    ...hollowFlags,
  ];
  const unit = `[Service]
ExecStart=${command.map(unitWord).join(' ')}
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
`;
  await machine.shell(START, [HOLLOW_UNIT, unit, ...hollowNodeNames({ hollowNodes })]);
}

/** systemd reads the escapes of JSON in quotation marks, and would replace what begins with `%` or `$`. */
const unitWord = (word: string): string => JSON.stringify(word).replace(/[%$]/g, '$&$&');
