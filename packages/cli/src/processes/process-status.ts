import { type ClusterLayout, type Context, interruptedRunLines } from '@wherry/clusters/home';
import type { ClusterStatus } from '@wherry/lab';
import { hintFor } from '@wherry/presets';
import { dataPlaneNotes } from '../daemons/data-plane.ts';
import { askBriefly, daemonStatuses } from '../daemons/health.ts';
import { hasLostNode } from '../daemons/lost-node.ts';
import { allDaemons } from '../operations/all-daemons.ts';
import { describeExpiry, expiredCertificates } from '../operations/expired-certificates.ts';
import { readConfig } from '../state/stored-config.ts';

/** A folder without daemons is a cluster that is down. */
export async function processStatus(context: Context, layout: ClusterLayout): Promise<ClusterStatus> {
  const up = hintFor(layout, 'up');
  const known = allDaemons(context, layout);
  const expired = await expiredCertificates(layout, known, context.clock.now());
  const daemons = (await daemonStatuses(known)).map((daemon) =>
    expired.some((certificate) => certificate.daemons.includes(daemon.name)) ? { ...daemon, healthy: false } : daemon,
  );
  const { etcd, disabled } = readConfig(layout) ?? {};
  const unrecorded = known.filter(({ recordProblem }) => recordProblem !== undefined);
  const lostNodes = new Set(known.filter(hasLostNode).map(({ record }) => record.spec.node));
  const official = daemons.flatMap(({ name, official }) => (official ? [[name, official.version, official.path]] : []));

  const notes = [
    expired.map((each) => `The ${describeExpiry(each)}: ${each.repair}`).join('\n'),
    ...[...lostNodes].map((node) => `The container of ${node} was stopped or restarted: ${up} repairs the node`),
    { header: ['OFFICIAL', 'VERSION', 'PROGRAM'], rows: official },
  ];
  if (etcd !== undefined && daemons.length > 0) {
    notes.push(`Objects are kept below ${etcd.prefix ?? '/registry'} in etcd at ${etcd.servers.join(', ')}`);
  }
  if (disabled !== undefined) {
    notes.push(`Disabled add-ons: ${disabled.join(', ')}`);
  }
  notes.push(...(await dataPlaneNotes(layout)));
  return {
    daemons,
    isIntact: unrecorded.length === 0 && !expired.some(({ inUse }) => inUse),
    notes,
    warnings: [
      ...unrecorded.map(
        ({ record, recordProblem }) =>
          `the record of ${record.spec.name} is ${recordProblem}: ${up} restarts that daemon`,
      ),
      ...interruptedRunLines(context, layout),
    ],
    fields: { etcd, disabled, expiredCertificates: expired },
    ...(daemons.length === 0 && { resumeWith: up }),
  };
}

export async function briefStatus(context: Context, layout: ClusterLayout): Promise<ClusterStatus> {
  return { daemons: await Promise.all(allDaemons(context, layout).map(askBriefly)), isIntact: true };
}
