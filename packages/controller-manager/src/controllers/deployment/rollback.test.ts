import type { Deployment, ReplicaSet } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { planRollback } from './rollback.ts';

const template = (image: string) => ({
  metadata: { labels: { app: 'web' } },
  spec: { containers: [{ name: 'c', image }] },
});
const set = (revision: string, image: string): ReplicaSet => ({
  metadata: { annotations: { 'deployment.kubernetes.io/revision': revision } },
  spec: {
    selector: {},
    template: { ...template(image), metadata: { labels: { app: 'web', 'pod-template-hash': revision } } },
  },
});
const deployment = (rollbackTo?: string): Deployment => ({
  metadata: {
    name: 'web',
    annotations: rollbackTo === undefined ? {} : { 'deprecated.deployment.rollback.to': rollbackTo },
  },
  spec: { selector: {}, template: template('v3') },
});
const sets = [set('3', 'v3'), set('1', 'v1'), set('2', 'v2')];

describe('planRollback', () => {
  it.each([
    ['0', 'v2', 'Rolled back deployment "web" to revision 2'],
    ['1', 'v1', 'Rolled back deployment "web" to revision 1'],
    ['3', 'v3', 'The rollback revision contains the same template as current deployment "web"'],
    ['9', 'v3', 'Unable to find the revision to rollback to.'],
  ])('to %s brings %s', (rollbackTo, image, message) => {
    const rollback = planRollback(deployment(rollbackTo), sets);
    expect(rollback?.event.message).toBe(message);
    expect(rollback?.deployment.spec?.template).toEqual(template(image));
    expect(rollback?.deployment.metadata?.annotations).toEqual({});
  });

  it('does nothing unless a rollback is requested', () => expect(planRollback(deployment(), sets)).toBeUndefined());
});
