import assert from 'node:assert/strict';
import { eventually } from '../../../harness/eventually.ts';
import { pathOf } from '../../controllers/objects.ts';
import { object } from '../../controllers/scenarios/manifests.ts';
import { REFUSAL } from '../signs.ts';
import type { Stage } from '../stage.ts';

/** From now on an admission policy refuses these operations, for all resources but events. */
export async function refuse(stage: Stage, operations: readonly string[]): Promise<void> {
  const rule = { apiGroups: ['*'], apiVersions: ['*'], operations };
  const matchConstraints = {
    resourceRules: [{ ...rule, resources: ['*/*'] }],
    excludeResourceRules: [{ ...rule, resources: ['events', 'leases'] }],
  };
  const validations = [{ expression: 'false', message: REFUSAL, reason: 'Forbidden' }];
  const binding = { policyName: 'refuse', validationActions: ['Deny'] };
  await stage.create(
    object('ValidatingAdmissionPolicy', 'refuse', { spec: { matchConstraints, validations } }),
    object('ValidatingAdmissionPolicyBinding', 'refuse', {
      apiVersion: 'admissionregistration.k8s.io/v1',
      spec: binding,
    }),
  );
  const probe = () =>
    stage.send('POST', `${pathOf('ConfigMap', 'default')}?dryRun=All`, { metadata: { name: 'probe' } });
  await eventually('the policy is in force', () => assert.rejects(probe, new RegExp(REFUSAL)));
}
