// What a container's exit leads to (KEP-5307 and KEP-5532). The kubelet acts on it, and the API server validates a
// pod's status by it.
// Upstream: pkg/api/v1/pod/util.go.
import type { Container, PodSpec } from '../generated/types/core-v1.ts';
import { allContainers } from './state.ts';

/** The action of the container's first restart rule that matches the exit code. */
export function restartRuleAction(container: Container | undefined, exitCode: number): string | undefined {
  const rule = container?.restartPolicyRules?.find(({ exitCodes }) => {
    const isListed = exitCodes?.values?.includes(exitCode) === true;
    return exitCodes?.operator === (isListed ? 'In' : 'NotIn');
  });
  return rule?.action;
}

/** The container's rules decide first, then its own restart policy, and then the pod's. */
export function containerShouldRestart(
  container: Container | undefined,
  podPolicy: string | undefined,
  exitCode: number,
): boolean {
  if (restartRuleAction(container, exitCode) !== undefined) {
    return true;
  }
  const policy = container?.restartPolicy ?? podPolicy ?? 'Always';
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/** Whether a container has a rule with the action `RestartAllContainers`. */
export function allContainersCouldRestart(spec: PodSpec | undefined): boolean {
  return allContainers(spec).some(({ restartPolicyRules }) =>
    restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'),
  );
}
