import { existsSync } from 'node:fs';
import { type CustomResourceDefinition, resources } from '@wherry/api';
import { formatDuration } from '@wherry/formats';
import { table } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import {
  checkResourceInCluster,
  describeFault,
  describeFaultKinds,
  type FaultFlags,
  HITS_NOT_KNOWN,
  parseFaultFlags,
} from '@wherry/lab';
import { hintFor, mitigatedNote, secondsLeft } from '@wherry/presets';
import type { Context } from '../context/context.ts';
import { isBackingOff, type ObservedDaemon, observeDaemons } from '../daemons/records.ts';
import { withAdminClient } from '../lifecycle/wait.ts';
import { waitForStarted } from '../lifecycle/wait-for-started.ts';
import type { FaultSite } from '../operations/fault-site.ts';
import { requireKnown } from '../specs/joined-node.ts';
import { isServer } from '../specs/specs.ts';
import { damagedFaults, filesOfFault, isDue, readFaults } from '../state/fault-records.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { readConfig } from '../state/stored-config.ts';
import { beginFault, endAllFaults, endFault, hitsOf, keepFaults } from './fault-lifecycle.ts';
import { composeSite } from './sites/compose.ts';
import { hostSite } from './sites/host.ts';
import { ownSite } from './sites/local-cluster.ts';

const REQUEST_MS_MAX = 10_000;

/** Selects where a fault is made. The default is the cluster of `--name`. */
export interface SiteFlags {
  readonly name: string;
  readonly compose?: string | true;
  readonly host?: true;
  /** No flag: the site of a cluster whose daemons are not this host's. */
  readonly site?: FaultSite;
}

export async function addFault(
  context: Context,
  kind: string,
  targets: readonly string[],
  flags: FaultFlags & SiteFlags,
): Promise<void> {
  const request = parseFaultFlags(kind, targets, flags);
  const site = selectSite(context, flags);
  const layout = ownLayout(context, flags);
  if (layout !== undefined) await checkResourceInCluster(request, () => listDefinitions(layout), context.terminal.err);
  const owner = { name: 'wherry fault add', bound: false };
  const record = await beginFault(context, site, request, owner);
  const ends = formatDuration(request.forMs);
  context.terminal.out(
    `${record.id}: ${describeFault(record.request)}; ends in ${ends}, or with "wherry fault clear ${record.id} ${site.flag}"`,
  );
  const config = layout && readConfig(layout);
  if (config?.failures === 'mitigated') context.terminal.err(mitigatedNote(config));
}

function listDefinitions(layout: ClusterLayout): Promise<{ readonly items: readonly CustomResourceDefinition[] }> {
  const signal = AbortSignal.timeout(REQUEST_MS_MAX);
  return withAdminClient(layout, (client) => client.list(resources.customresourcedefinitions, { signal }));
}

/** @returns undefined unless the fault is made in a cluster of `wherry up` */
function ownLayout(context: Context, flags: SiteFlags): ClusterLayout | undefined {
  return flags.host || flags.compose || flags.site ? undefined : clusterLayout(context.home, flags.name);
}

export function listKinds({ terminal }: Context): void {
  terminal.out(table(['KIND', 'WHAT HAPPENS'], describeFaultKinds()));
}

export async function listFaults(context: Context, flags: SiteFlags): Promise<void> {
  const site = selectSite(context, flags);
  const damaged = damagedFaults(site).map((id) => [
    id,
    'may be active: its record is damaged',
    '?',
    '?',
    HITS_NOT_KNOWN,
  ]);
  const faults = readFaults(site);
  if (faults.length + damaged.length === 0) {
    context.terminal.out('No faults');
    return;
  }
  const nowMs = context.clock.now();
  const rows = faults.map(async (fault) => [
    fault.id,
    describeFault(fault.request),
    fault.owner,
    isDue(fault, nowMs) ? 'overdue' : `${secondsLeft(fault.endsAt, nowMs)}s`,
    String((await hitsOf(site, fault)) ?? HITS_NOT_KNOWN),
  ]);
  context.terminal.out(
    table(['ID', 'FAULT', 'MADE BY', 'ENDS IN', 'HITS'], [...(await Promise.all(rows)), ...damaged]),
  );
}

/** @throws Failure if `fault clear` names none */
export function chosenFaults(id: string | undefined, all: true | undefined): { readonly all: true } | string {
  if (id === undefined && all === undefined) throw new Failure('Name a fault, or end all with --all');
  return id ?? { all: true };
}

export async function clearFaults(
  context: Context,
  flags: SiteFlags,
  which: { readonly all: true } | string,
): Promise<void> {
  const site = selectSite(context, flags);
  const layout = ownLayout(context, flags);
  const before = layout === undefined ? [] : observeDaemons(layout);
  const printEnded = (id: string) => context.terminal.out(`${id} ended`);
  if (typeof which !== 'string') {
    await endAllFaults(context, site, printEnded);
  } else if (readFaults(site).some(({ id }) => id === which)) {
    await endFault(context, site, which);
  } else if (!damagedFaults(site).includes(which)) {
    throw new Failure(`There is no fault "${which}": see "wherry fault list ${site.flag}"`);
  }
  const damaged = damagedFaults(site).filter((id) => typeof which !== 'string' || id === which);
  if (damaged.length > 0) {
    // A daemon ends whatever it cannot read in the record any more. What else the fault did is not known.
    for (const { record } of before.filter(readsFaults)) {
      await site.parts.refreshFaults?.(record.spec.name);
    }
    const files = damaged.flatMap((id) => filesOfFault(site, id)).filter(existsSync);
    const cure = layout
      ? `${hintFor(flags, 'down')} ends every fault`
      : `Undo it by hand, and delete ${files.join(', ')}`;
    throw new Failure(`Cannot undo fault ${damaged.join(', ')}: its record and the copy of it are damaged. ${cure}`);
  }
  if (layout !== undefined) {
    await waitForRecovery(context, layout, before).catch((error: unknown) => {
      // A daemon that exits as a consequence of the fault comes back by itself.
      if (!observeDaemons(layout).some(isBackingOff)) throw error;
      context.terminal.err(`  ! ${describeError(error)}`);
    });
  }
  if (typeof which === 'string') printEnded(which);
}

const readsFaults = ({ record }: ObservedDaemon): boolean =>
  record.spec.flags.some((flag) => flag.startsWith('--fault-records='));

/** Waits for the daemons that were started or resumed, and for the API unless something else keeps it down. */
async function waitForRecovery(
  context: Context,
  layout: ClusterLayout,
  before: readonly ObservedDaemon[],
): Promise<void> {
  const now = observeDaemons(layout);
  const isUnchanged = ({ record, state }: ObservedDaemon) =>
    before.some((old) => old.record.process.pid === record.process.pid && old.state === state);
  const servers = now.filter(({ record }) => isServer(record.spec));
  const isWhole =
    readFaults(layout).length === 0 && servers.length > 0 && servers.every(({ state }) => state === 'running');
  const names = (daemons: readonly ObservedDaemon[]) => daemons.map(({ record }) => record.spec.name);
  await waitForStarted(context, layout, names(now.filter((daemon) => !isUnchanged(daemon))), isWhole);
  // Afterwards, because an API server counts as healthy for a moment after it has lost its store.
  if (isWhole) await waitForStarted(context, layout, names(servers), true);
}

export const keep = (context: Context, flags: SiteFlags): Promise<void> =>
  keepFaults(context, selectSite(context, flags));

function selectSite(context: Context, { name, compose, host, site }: SiteFlags): FaultSite {
  if (site !== undefined) return site;
  if (host !== undefined) return hostSite(context);
  if (compose !== undefined) return composeSite(context, compose === true ? undefined : compose);
  const layout = clusterLayout(context.home, name);
  requireKnown(layout);
  return ownSite(context, layout);
}
