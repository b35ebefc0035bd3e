import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ValidatingAdmissionPolicy } from '@wherry/api';
import { afterAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { repository } from '../../harness/repository.ts';
import { cluster } from './shared-cluster.ts';

const confused = 'confused-policy.example.com';

describe('admission policies', () => {
  afterAll(async () => {
    for (const name of ['few-replicas', confused]) {
      await cluster.kubectl(['delete', 'validatingadmissionpolicy,validatingadmissionpolicybinding', name]);
    }
    await cluster.kubectl(['delete', 'deployment', 'small']);
  });

  it('behave as docs/use/admission.md describes', async () => {
    const page = readFileSync(join(repository, 'docs/use/admission.md'), 'utf8');
    const [, manifest = ''] = /```yaml\n(.*?)```/s.exec(page) ?? [];
    await cluster.apply(manifest);
    const create = (name: string, replicas: number) =>
      cluster.kubectl(['create', 'deployment', name, '--image=nginx', `--replicas=${replicas}`]);
    await eventually('the policy is in force', async () => {
      const { code, stderr } = await create('big', 7);
      await cluster.kubectl(['delete', 'deployment', 'big', '--ignore-not-found']);
      expect(code).toBe(1);
      expect(page.replaceAll('\n', ' ')).toContain(stderr.trim());
    });
    expect(await create('small', 2)).toMatchObject({ code: 0 });
    const { stderr } = await cluster.kubectl(['scale', 'deployment', 'small', '--replicas=9']);
    expect(stderr).toContain('at most 5 replicas, not 9');
  });

  it('report type-checking warnings for their expressions', async () => {
    const resourceRules = [
      { apiGroups: ['apps'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['deployments'] },
    ];
    const messageExpression = "'wants more than one, got ' + object.spec.replicas";
    const validations = [{ expression: "object.spec.replicas > '1'", messageExpression }];
    const apiVersion = 'admissionregistration.k8s.io/v1';
    const spec = { matchConstraints: { resourceRules }, validations };
    await cluster.apply(
      JSON.stringify({ apiVersion, kind: 'ValidatingAdmissionPolicy', metadata: { name: confused }, spec }),
    );
    await eventually('the types are checked', async () => {
      const { status } = await cluster.get<ValidatingAdmissionPolicy>(['validatingadmissionpolicy', confused]);
      expect(status?.observedGeneration).toBe(1);
      expect(status?.typeChecking?.expressionWarnings).toEqual([
        {
          fieldRef: 'spec.validations[0].expression',
          warning: expect.stringContaining("found no matching overload for '_>_' applied to '(int, string)'"),
        },
        {
          fieldRef: 'spec.validations[0].messageExpression',
          warning: expect.stringContaining("found no matching overload for '_+_' applied to '(string, int)'"),
        },
      ]);
    });
  });
});
