// Renders docs/reference/feature-gates.md from the table of gates.
import {
  type Gate,
  type GatedComponent,
  type GateName,
  gateNames,
  gateTable,
  isOnByDefault,
  obeysGate,
  upstreamGate,
} from '@wherry/formats';

export const gatesPagePath = 'docs/reference/feature-gates.md';

const daemonNames: Readonly<Record<GatedComponent, string>> = {
  'kube-apiserver': 'API server',
  'kube-controller-manager': 'controller-manager',
  'kube-scheduler': 'scheduler',
  kubelet: 'kubelet',
  'kube-proxy': 'proxy',
};
const components = Object.keys(daemonNames) as GatedComponent[];

type Entry<State extends Gate['state']> = Extract<Gate, { state: State }> & { readonly name: GateName };

function entries<State extends Gate['state']>(state: State): readonly Entry<State>[] {
  const all = gateNames().map((name) => ({ ...gateTable[name], name }));
  return all.filter((entry) => entry.state === state) as Entry<State>[];
}

const names = (listed: readonly { readonly name: string }[]): string =>
  listed.map(({ name }) => `\`${name}\``).join(', ');

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}

function switchedRow(gate: Entry<'works'>): readonly string[] {
  const daemons = gate.switchedIn?.map((component) => daemonNames[component]) ?? [];
  return [
    names([gate]),
    isOnByDefault(gate.name) ? 'on' : 'off',
    daemons.length === components.length ? 'all five' : daemons.join(', '),
    gate.otherwise ?? '',
  ];
}

function refusedRows(): readonly (readonly string[])[] {
  return components.flatMap((component) => {
    const refused = gateNames().filter((name) => gateTable[name].refusedIn?.includes(component));
    const cell = (isOn: boolean): string =>
      names(refused.filter((name) => isOnByDefault(name) === isOn).map((name) => ({ name })));
    return refused.length === 0 ? [] : [[daemonNames[component], cell(true), cell(false)]];
  });
}

export function renderGatesPage(): string {
  const working = entries('works');
  const absent = entries('absent');
  const inapplicable = entries('inapplicable');
  const missing = Map.groupBy(
    absent.filter(({ name }) => upstreamGate(name).default),
    ({ notice = '' }) => notice,
  );
  const off = absent.filter(({ name }) => !upstreamGate(name).default);
  const storable = off.filter(({ name }) => obeysGate('kube-apiserver', name));
  const sections = [
    '# Feature gates',
    `Kubernetes has ${gateNames().length} feature gates. In Wherry ${working.length} of the features work, ${absent.length} are absent, and ${inapplicable.length} do not apply.\n` +
      '[Configuration](../operate/configuration.md#feature-gates) says how to set a gate. `npm run reference` writes this page.',
    '## Gates that you can switch',
    table(
      ['Gate', 'Default', 'Daemons', 'With the other value'],
      working.filter(({ switchedIn }) => switchedIn !== undefined).map(switchedRow),
    ),
    '## On in Kubernetes, and missing here',
    table(
      ['Gate', 'What you see'],
      [...missing].map(([notice, gates]) => [names(gates), notice]),
    ),
    'These work, but lack a part:',
    table(
      ['Gate', 'What is missing'],
      working.flatMap((gate) => (gate.lacks === undefined ? [] : [[names([gate]), gate.lacks]])),
    ),
    '## Off in Kubernetes, and missing here',
    'Switching one of these on gets a warning. Their fields are dropped, as upstream, unless the stored object has them.',
    'With these gates on, the API server validates and stores the fields, but nothing acts on them. It serves their kinds with either value, ' +
      `and returns a warning when a client creates one while the gate is off: ${names(storable)}.`,
    `The others are ${names(off.filter((gate) => !storable.includes(gate)))}.`,
    '## Values that are refused',
    "Upstream's daemon would restrict something with these values, so Wherry's does not start with them.",
    table(['Daemon', 'Cannot be switched off', 'Cannot be switched on'], refusedRows()),
    '## The rest',
    `These concern Windows, or only the inside of upstream's programs: ${names(inapplicable)}.`,
    'Every other feature works and is always on. [The table of gates](../../packages/formats/src/gates/gate-table.ts) names a test for each.',
  ];
  return `${sections.join('\n\n')}\n`;
}
