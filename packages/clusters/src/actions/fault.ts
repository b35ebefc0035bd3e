import { type CustomResourceDefinition, resources } from '@wherry/api';
import { ApiClient, withTimeout } from '@wherry/client';
import { formatDuration } from '@wherry/formats';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { type Context, fitTable } from '@wherry/kubectl/portable';
import {
  type Cluster,
  checkResourceInCluster,
  type DaemonState,
  describeFault,
  describeFaultKinds,
  type FaultFlags,
  type Faults,
  HITS_NOT_KNOWN,
  parseFaultFlags,
} from '@wherry/lab';
import { hintFor, mitigatedNote } from '@wherry/presets';
import { secondsLeft } from './active-faults.ts';
import { untilStarted } from './daemon.ts';

const REQUEST_MS_MAX = 10_000;
const serverKinds = ['store', 'apiserver', 'balancer'];

export async function addFault(
  context: Context,
  cluster: Cluster,
  kind: string,
  targets: readonly string[],
  flags: FaultFlags,
): Promise<void> {
  const { terminal } = context;
  const request = parseFaultFlags(kind, targets, flags);
  await checkResourceInCluster(request, () => listDefinitions(context, cluster), terminal.err);
  const { failures } = await cluster.setup();
  const { id } = await cluster.faults.begin(request, { name: 'wherry fault add', bound: false });
  const end = `ends in ${formatDuration(request.forMs)}, or with ${hintFor(cluster, `fault clear ${id}`)}`;
  terminal.out(`${id}: ${describeFault(request)}; ${end}`);
  if (failures === 'mitigated') {
    terminal.err(mitigatedNote(cluster));
  }
}

async function listDefinitions(
  { clock }: Context,
  cluster: Cluster,
): Promise<{ readonly items: readonly CustomResourceDefinition[] }> {
  const client = new ApiClient(await cluster.connect());
  try {
    return await withTimeout(clock, REQUEST_MS_MAX, (signal) =>
      client.list(resources.customresourcedefinitions, { signal }),
    );
  } finally {
    await client.close();
  }
}

export function listFaultKinds({ terminal }: Context): void {
  terminal.out(fitTable(['KIND', 'WHAT HAPPENS'], describeFaultKinds(), terminal.columns));
}

export async function listFaults({ terminal, clock }: Context, { faults }: Cluster): Promise<void> {
  const rows: string[][] = [];
  for (const fault of faults.listed()) {
    const endsIn = fault.isDue ? 'overdue' : `${secondsLeft(fault, clock.now())}s`;
    const hits = (await faults.hitsOf(fault)) ?? HITS_NOT_KNOWN;
    rows.push([fault.id, describeFault(fault.request), fault.owner, endsIn, String(hits)]);
  }
  for (const id of faults.damaged()) {
    rows.push([id, 'may be active: its record is damaged', '?', '?', HITS_NOT_KNOWN]);
  }
  terminal.out(
    rows.length === 0 ? 'No faults' : fitTable(['ID', 'FAULT', 'MADE BY', 'ENDS IN', 'HITS'], rows, terminal.columns),
  );
}

/** @param id undefined for all faults */
export async function clearFaults(context: Context, cluster: Cluster, id: string | undefined): Promise<void> {
  const { terminal } = context;
  const { faults } = cluster;
  if (id !== undefined && !idsOf(faults).includes(id)) {
    throw new Failure(`There is no fault "${id}": see ${hintFor(cluster, 'fault list')}`);
  }
  const before = await cluster.daemons();
  if (id === undefined) {
    await endAllFaults(faults, (ended) => terminal.out(`${ended} ended`));
  } else {
    await faults.end(id);
  }
  try {
    await untilRecovered(context, cluster, before);
  } catch (error) {
    // A daemon that exits as a consequence of the fault comes back by itself.
    if (!(await cluster.daemons()).some(({ backingOff }) => backingOff)) {
      throw error;
    }
    terminal.err(`  ! ${describeError(error)}`);
  }
  if (id !== undefined) {
    terminal.out(`${id} ended`);
  }
}

/** Returns the IDs of the faults, newest first, and then those of the damaged records. */
function idsOf(faults: Faults): readonly string[] {
  return [...faults.damaged(), ...faults.listed().map(({ id }) => id)].reverse();
}

/**
 * Failures get a second pass, because undoing one fault may depend on another: a kubelet cannot start without its engine.
 * @throws Failure that lists the remaining faults
 */
export async function endAllFaults(faults: Faults, onEnded: (id: string) => void): Promise<void> {
  const pass = async (): Promise<readonly string[]> => {
    const problems: string[] = [];
    for (const id of idsOf(faults)) {
      await faults.end(id).then(
        () => onEnded(id),
        (error: unknown) => problems.push(describeError(error)),
      );
    }
    return problems;
  };
  if ((await pass()).length === 0) {
    return;
  }
  const problems = await pass();
  if (problems.length > 0) {
    throw new Failure(problems.join('\n'));
  }
}

/** Waits for the daemons that were started or resumed, and for the API unless something else keeps it down. */
async function untilRecovered(context: Context, cluster: Cluster, before: readonly DaemonState[]): Promise<void> {
  const daemons = await cluster.daemons();
  const isUnchanged = ({ name, pid, state }: DaemonState): boolean =>
    before.some((old) => old.name === name && old.pid === pid && old.state === state);
  const changed = daemons.filter((daemon) => !isUnchanged(daemon)).map(({ name }) => name);
  const servers = daemons.filter(({ kind }) => serverKinds.includes(kind));
  const hasServers = servers.length > 0 && servers.every(({ state }) => state === 'running');
  const isWhole = hasServers && cluster.faults.listed().length === 0;
  await untilStarted(context, cluster, changed, isWhole);
  if (isWhole) {
    // This comes second, because an API server counts as healthy for a moment after it has lost its store.
    const names = servers.map(({ name }) => name);
    await untilStarted(context, cluster, names, true);
  }
}
