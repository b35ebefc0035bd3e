// Upstream: k8s.io/kubectl/pkg/cmd/certificates/certificates.go.
import { type CertificateSigningRequest, resources } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { CommandError } from '../../errors/command-error.ts';
import { distinctKind } from '../../objects/kinds.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, forEachTarget } from '../../objects/targets.ts';
import type { CertificateFlags } from './command.ts';

const decisions = {
  approve: { type: 'Approved', reason: 'KubectlApprove', done: 'approved' },
  deny: { type: 'Denied', reason: 'KubectlDeny', done: 'denied' },
} as const;

/** Approves or denies each request, with kubectl's condition and output. */
export function decide(
  context: Context,
  verb: 'approve' | 'deny',
  names: readonly string[],
  flags: CertificateFlags,
): Promise<void> {
  const { type, reason, done } = decisions[verb];
  const args = names.map((name) => (name.includes('/') ? name : `certificatesigningrequests/${name}`));
  return forEachTarget(context, args, flags, async (session, target) => {
    if (distinctKind(target.resource) !== 'CertificateSigningRequest') {
      throw new CommandError(`can only handle certificate signing requests, not a ${target.resource.kind}`);
    }
    let request = await fetchTarget<CertificateSigningRequest>(session, target);
    const conditions = request.status?.conditions ?? [];
    if (!conditions.some((condition) => condition.type === type)) {
      const message = `This CSR was ${done} by kubectl certificate ${verb}.`;
      const status = { ...request.status, conditions: [...conditions, { type, status: 'True', reason, message }] };
      request = await session.client.update(
        resources.certificatesigningrequests,
        { ...request, status },
        { subresource: 'approval' },
      );
    }
    await report(session, { ...flags, dryRun: 'none' }, target.resource, request, done);
  });
}
