import type { Finding } from '../../checks/invariants.ts';
import { type Decision, isBinding } from '../history/process-follower.ts';
import { kindOf } from '../history/store-history.ts';
import { cronJobRules } from './cron-jobs.ts';
import { deploymentRules, replicaSetRules } from './deployments.ts';
import { endpointRules } from './endpoints.ts';
import { jobRules, jobStatusRules } from './jobs.ts';
import { lifetimeRules } from './lifetimes.ts';
import { nodeAndPodRules } from './nodes.ts';
import { type Circumstances, creates, deletes } from './rule.ts';
import { daemonSetRules, revisionRules, statefulSetRules } from './stateful-and-daemon-sets.ts';

const rules = [
  ...replicaSetRules,
  ...deploymentRules,
  ...statefulSetRules,
  ...daemonSetRules,
  ...revisionRules,
  ...cronJobRules,
  ...jobRules,
  ...jobStatusRules,
  ...endpointRules,
  ...lifetimeRules,
  ...nodeAndPodRules,
];

/** Judging one takes a pass over all pods, so this bounds the time for a large cluster. */
const JUDGEMENTS_MAX = 3_000;
/** A controller stops waiting for its own writes after five minutes, or sooner if its clock is fast. */
const OWN_WRITES_MS = 60_000;

/**
 * Finds the writes for which their author had no reason.
 * @param processes the decisions of each process
 */
export function judgeDecisions(processes: readonly (readonly Decision[])[], circumstances: Circumstances): Finding {
  const judged = Object.fromEntries(rules.map(({ what }) => [what, 0]));
  const problems: string[] = [];
  let judgements = 0;
  for (const decisions of processes) {
    for (const decision of decisions) {
      const object = decision.before ?? decision.after ?? {};
      for (const rule of rulesFor(decision)) {
        judgements++;
        if (judgements > JUDGEMENTS_MAX) {
          continue;
        }
        judged[rule.what] = (judged[rule.what] ?? 0) + 1;
        const violation = rule.violation({
          ...decision,
          ...circumstances,
          object,
          earlier: earlierThan(decision, decisions),
          ofProcess: decisions,
        });
        if (violation !== undefined) {
          problems.push(`${describe(decision)}, although ${violation}`);
        }
      }
    }
  }
  if (judgements > JUDGEMENTS_MAX) {
    return { problems, judged, unchecked: `only ${JUDGEMENTS_MAX} writes were judged` };
  }
  return { problems, judged, unchecked: judgements === 0 ? 'no daemon made such a write' : undefined };
}

function rulesFor(decision: Decision): typeof rules {
  const own = rules.filter(
    ({ author, resource }) => author === decision.author && (!resource || kindOf(resource) === decision.kind),
  );
  return own.filter((rule) => rule.applies(decision));
}

function earlierThan({ author, sequence, sentMs }: Decision, all: readonly Decision[]): readonly Decision[] {
  return all.filter(
    (each) => each.author === author && each.sequence < sequence && each.sentMs > sentMs - OWN_WRITES_MS,
  );
}

function describe(decision: Decision): string {
  const { process, author, kind, key, revision } = decision;
  const who = author === process.kind ? process.name : `${author} of ${process.name}`;
  return `${who} ${verbOf(decision)} ${kind} ${key} at revision ${revision}`;
}

function verbOf(decision: Decision): string {
  if (creates(decision)) {
    return 'created';
  }
  if (deletes(decision)) {
    return 'deleted';
  }
  return isBinding(decision) ? 'bound' : 'changed';
}
