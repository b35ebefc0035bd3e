import { columnsOf, fitTable } from '@wherry/kubectl';
import { Exit } from '@wherry/kubectl/failure';
import {
  describeFailures,
  hintFor,
  mitigatedNote,
  NOT_HEALTHY_CODE,
  restartColumns,
  restartRows,
  statusColumns,
  statusRow,
} from '@wherry/presets';
import { printWrapped } from '../context/columns.ts';
import type { Context } from '../context/context.ts';
import { dataPlaneNotes } from '../daemons/data-plane.ts';
import { daemonStatuses } from '../daemons/health.ts';
import { hasLostNode } from '../daemons/lost-node.ts';
import { requireKnown } from '../specs/joined-node.ts';
import { clusterLayout } from '../state/layout.ts';
import { readConfig } from '../state/stored-config.ts';
import { activeFaults, faultLines } from './active-faults.ts';
import { allDaemons } from './all-daemons.ts';
import { describeExpiry, expiredCertificates } from './expired-certificates.ts';

/**
 * `wherry status`.
 * @throws Exit unless every daemon is healthy or JSON is asked for
 */
export async function showStatus(context: Context, name: string, output: 'json' | undefined): Promise<void> {
  requireKnown(clusterLayout(context.home, name));
  await showDaemons(context, name, output);
}

/** A folder without daemons is shown as a cluster that is down. */
export async function showDaemons(context: Context, name: string, output: 'json' | undefined): Promise<void> {
  const { out } = context.terminal;
  const say = (text: string): void => printWrapped(context, text);
  const columns = columnsOf(context);
  const layout = clusterLayout(context.home, name);
  const known = allDaemons(context, layout);
  const expired = await expiredCertificates(layout, known, context.clock.now());
  const daemons = (await daemonStatuses(known)).map((daemon) =>
    expired.some((certificate) => certificate.daemons.includes(daemon.name)) ? { ...daemon, healthy: false } : daemon,
  );
  const config = readConfig(layout);
  const { etcd, disabled, mitigations } = config ?? {};
  const failures = config && (config.failures ?? 'upstream');
  const unrecorded = known.filter(({ recordProblem }) => recordProblem !== undefined);
  for (const daemon of unrecorded) {
    context.terminal.err(
      `Warning: the record of ${daemon.record.spec.name} is ${daemon.recordProblem}: ${hintFor(layout, 'up')} restarts that daemon`,
    );
  }
  const isIntact = unrecorded.length === 0 && !expired.some(({ inUse }) => inUse);
  const healthy = isIntact && daemons.length > 0 && daemons.every((daemon) => daemon.healthy);
  if (output === 'json') {
    const faults = await activeFaults(context, layout);
    const status = { healthy, daemons, etcd, disabled, failures, mitigations, faults, expiredCertificates: expired };
    return out(JSON.stringify(status, undefined, 2));
  }
  const rows = daemons.map((daemon) => statusRow(daemon, { isGone: daemon.pid === 0, pid: daemon.pid }));
  if (rows.length === 0) say(`Cluster "${name}" is down: ${hintFor({ name }, 'up')} resumes it`);
  else out(fitTable(statusColumns, rows, columns, ['KIND']));
  if (expired.length > 0) {
    say(`\n${expired.map((each) => `The ${describeExpiry(each)}: ${each.repair}`).join('\n')}`);
  }
  const lost = new Set(known.filter(hasLostNode).map(({ record }) => record.spec.node));
  for (const node of lost) {
    say(`\nThe container of ${node} was stopped or restarted: ${hintFor(layout, 'up')} repairs the node`);
  }
  const exited = restartRows(daemons, context.clock.now());
  if (exited.length > 0) out(`\n${fitTable(restartColumns, exited, columns)}`);
  const official = daemons.flatMap(({ name, official }) => (official ? [[name, official.version, official.path]] : []));
  if (official.length > 0) out(`\n${fitTable(['OFFICIAL', 'VERSION', 'PROGRAM'], official, columns)}`);
  if (etcd !== undefined && rows.length > 0)
    say(`\nObjects are kept below ${etcd.prefix ?? '/registry'} in etcd at ${etcd.servers.join(', ')}`);
  if (config !== undefined && rows.length > 0) {
    say(`\n${describeFailures(config)}`);
    if (failures === 'mitigated') say(mitigatedNote(layout));
  }
  if (disabled !== undefined) say(`\nDisabled add-ons: ${disabled.join(', ')}`);
  for (const note of await dataPlaneNotes(layout)) say(`\n${note}`);
  const faults = await faultLines(context, layout);
  if (faults.length > 0) say(`\n${faults.join('\n')}`);
  if (!healthy) throw new Exit(NOT_HEALTHY_CODE);
}
