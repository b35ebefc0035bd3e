// The hazards that the figures of no single workload show.
import type { ApiObject } from '@wherry/api';
import { figureOf } from '../run/figure.ts';
import type { ExpectationResult } from '../run/result.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import { templateOf } from '../workloads/pod-templates.ts';
import { isBudget, selectingNoPod } from '../workloads/selection.ts';
import type { SurveyRow } from '../workloads/survey.ts';
import { webhookCycles } from '../workloads/webhook-cycles.ts';
import { labelOfObject } from './batches.ts';
import { lackedResources } from './hazards.ts';
import { claimsOf, replicasOf } from './traits.ts';

/** What the workloads take from each other. The lists are those of the run with all of them. */
export function findingsOfRoom(
  rows: readonly SurveyRow[],
  withoutZone: readonly WorkloadResult[],
  withAll: readonly WorkloadResult[],
): readonly string[] {
  const startsAlone = ({ workload }: WorkloadResult) =>
    rows.some((row) => row.workload === workload && row.death.before >= row.death.wanted);
  const lackOfRoom = (where: string, results: readonly WorkloadResult[]) => {
    const lacked = ({ setback }: WorkloadResult) =>
      setback?.kind === 'unschedulable' ? lackedResources(setback.reason) : [];
    const pending = results.filter((each) => startsAlone(each) && lacked(each).length > 0);
    const what = [...new Set(pending.flatMap(lacked))].join(' and ');
    const names = pending.map(({ workload }) => workload).join(', ');
    return pending.length === 0
      ? undefined
      : `${where} too little ${what} for all workloads together, so pods stay Pending, here of ${names}.`;
  };
  const room = lackOfRoom('The nodes have', withAll) ?? lackOfRoom('Without one zone the nodes have', withoutZone);
  const refused = withAll.filter((each) => startsAlone(each) && each.setback?.kind === 'not-created');
  return [
    ...refused.map(
      ({ workload, causes }) =>
        `${workload} does not get all its pods beside the others: ${causes.at(-1) ?? 'they are not created'}.`,
    ),
    ...(room === undefined ? [] : [room]),
  ];
}

export function findingsOfManifests(objects: readonly ApiObject[]): readonly string[] {
  const uses = objects
    .filter(templateOf)
    .flatMap((workload) => claimsOf(workload, objects).map((claim) => ({ workload, claim })));
  const shared = [...Map.groupBy(uses, ({ claim }) => claim)].flatMap(([claim, users]) => {
    const pods = users.reduce((sum, { workload }) => sum + replicasOf(workload), 0);
    const isExclusive = claim.spec?.accessModes?.every((mode) => mode === 'ReadWriteOnce');
    const names = users.map(({ workload }) => labelOfObject(workload)).join(' and ');
    return pods > 1 && isExclusive
      ? `The ${pods} pods of ${names} share the ReadWriteOnce claim ${claim.metadata?.name}, so they run only while all are on one node.`
      : [];
  });
  return [
    ...webhookCycles(objects).map(({ workload, why }) => `${workload} can lock itself out: ${why}.`),
    ...shared,
    ...selectingNoPod(objects)
      .filter(isBudget)
      // The budget may be meant for pods that an operator would create.
      .map(
        (budget) =>
          `${labelOfObject(budget)} selects no pod of any workload in the table, so it protects none of them.`,
      ),
  ];
}

export function findingsOfRequests(expectations: readonly ExpectationResult[]): readonly string[] {
  const find = (name: string) => expectations.find((each) => each.name === name);
  const events = { death: 'the death of its worst node', drain: 'the start of the drain' };
  return Object.entries(events).flatMap(([fault, event]) => {
    const end = find(`${fault}: errors end`);
    const share = find(`${fault}: failed until then`);
    if (end?.absence?.kind === 'not-within') {
      return `Requests to the Service still fail long after ${event}.`;
    }
    const howMany = share?.observed === undefined ? '' : `, and ${figureOf(share).text} of them until then`;
    return end?.observedMs ? `Requests to the Service fail until ${figureOf(end).text} after ${event}${howMany}.` : [];
  });
}
