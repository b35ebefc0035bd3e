// The table in "Where each fault works", from the rows of the faults and of the kinds of cluster.
import { type ClusterKind, type FaultRequest, faultNames, needOfFault, whyLacks } from '@wherry/lab';

export const faultsPagePath = 'docs/learn/lab/faults.md';

const columns: readonly (readonly [ClusterKind, string])[] = [
  ['simulation', 'Simulation'],
  ['processes', '`wherry up`'],
  ['compose', 'docker-compose'],
  ['machines', 'Machines'],
  ['hosts', 'VMs and hosts'],
];

type Example = Pick<FaultRequest, 'kind' | 'targets'>;

/** These targets change what a fault needs. */
const special: readonly (readonly [string, Example])[] = [
  ['`pause` and `disconnect-node` of a pod', { kind: 'pause', targets: ['pods/default/web'] }],
  ['`kill docker`', { kind: 'kill', targets: ['docker'] }],
  ['a `partition` of a kubelet and `docker`', { kind: 'partition', targets: ['kubelet', 'docker'] }],
];

/** @returns the page with a new table */
export function withFaultsTable(page: string): string {
  const kinds = Object.keys(faultNames) as Example['kind'][];
  const faults = [...kinds.map((kind) => [`\`${kind}\``, { kind, targets: [] }] as const), ...special];
  const cellsOf = (fault: Example): string =>
    columns.map(([kind]) => (whyLacks(kind, needOfFault(fault)) === undefined ? 'yes' : 'no')).join(' | ');
  const groups = Map.groupBy(faults, ([, fault]) => cellsOf(fault));
  const lines = [
    `| Fault | ${columns.map(([, header]) => header).join(' | ')} |`,
    `|---|${'---|'.repeat(columns.length)}`,
    ...[...groups].map(([cells, group]) => `| ${group.map(([name]) => name).join(', ')} | ${cells} |`),
  ];
  return page.replace(/(?<=## Where each fault works\n\n)(\|.*\n)+/, `${lines.join('\n')}\n`);
}
