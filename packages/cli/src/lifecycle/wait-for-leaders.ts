// A scheduler or controller-manager is healthy before it leads, and a manager leads before its controllers run.
import { resources } from '@wherry/api';
import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { reportsLeader, requestAsClient } from '../daemons/health.ts';
import { observeDaemons } from '../daemons/records.ts';
import { TimedOut } from '../daemons/wait-for-progress.ts';
import type { ClusterConfig } from '../state/config.ts';
import { runsController } from '../state/controllers.ts';
import { type DaemonKind, type DaemonSpec, findFlag } from '../state/daemon-spec.ts';
import { type DaemonProblem, waitUntil, withAdminClient } from './wait.ts';

/** This limit outlasts a Lease that could not be released, and the timers of upstream's programs. */
const IDLE_MS_MAX = 120_000;

/**
 * Waits until a daemon of each kind leads, and pods are admitted.
 * @returns the kinds that did not get so far
 * @throws Failure when one of these daemons exits
 */
export async function waitForLeaders(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig,
  kinds: readonly DaemonKind[],
): Promise<readonly DaemonProblem[]> {
  const problems = kinds.map(async (kind) => {
    try {
      await waitForKind(context, layout, kind, runsController(config, 'serviceaccount-controller'));
      return [];
    } catch (error) {
      if (error instanceof TimedOut) {
        return [{ name: kind, problem: error.message }];
      }
      throw error;
    }
  });
  return (await Promise.all(problems)).flat();
}

function waitForKind(context: Context, layout: ClusterLayout, kind: DaemonKind, hasAccounts: boolean): Promise<void> {
  const needed = (spec: DaemonSpec): boolean => spec.kind === kind;
  const specs = observeDaemons(layout).flatMap(({ record }) => (needed(record.spec) ? [record.spec] : []));
  const makesAccounts = kind === 'controller-manager' && hasAccounts;
  const wait = { context, layout, needed, idleMsMax: IDLE_MS_MAX, what: `a ${kind} to act` };
  return withAdminClient(layout, (client) =>
    waitUntil(wait, async (signal) => {
      if (makesAccounts) {
        await client.get(resources.serviceaccounts, 'default', { namespace: 'default', signal });
      }
      const acting = specs.map((spec) => (makesAccounts ? runsControllers(spec, signal) : leads(spec, signal)));
      return { done: (await Promise.all(acting)).includes(true), detail: 'none leads' };
    }),
  );
}

/** A manager adds a health check for each controller that it starts. */
async function runsControllers(spec: DaemonSpec, signal: AbortSignal): Promise<boolean> {
  const response = await requestAsClient(spec.probe, '/healthz?verbose', signal);
  return response?.body.includes('[+]serviceaccount-controller ok') === true;
}

/** A daemon that keeps its metrics to itself, or may have no election, is taken to lead unless it says otherwise. */
async function leads(spec: DaemonSpec, signal: AbortSignal): Promise<boolean> {
  const response = await requestAsClient(spec.probe, '/metrics', signal);
  if (response === undefined) {
    return false;
  }
  const hasElection = findFlag(spec, 'leader-elect') === 'true' && findFlag(spec, 'config') === undefined;
  return response.status === 200 && hasElection
    ? reportsLeader(spec.probe, response.body)
    : !reportsLeader(spec.probe, response.body, 0);
}
