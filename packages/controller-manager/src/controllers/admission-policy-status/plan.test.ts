import { openApiV3Document, type ValidatingAdmissionPolicy } from '@wherry/api';
import { expect, it } from 'vitest';
import { kindsToCheck, namedResources, typeWarnings } from './plan.ts';
import { declareKind, type OpenApiDocument } from './schemas.ts';

const policy = (
  validations: NonNullable<ValidatingAdmissionPolicy['spec']>['validations'],
): ValidatingAdmissionPolicy => ({
  spec: {
    matchConstraints: {
      resourceRules: [
        {
          apiGroups: ['apps'],
          apiVersions: ['v1'],
          operations: ['CREATE'],
          resources: ['deployments', 'deployments/scale'],
        },
        { apiGroups: ['*'], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] },
      ],
    },
    variables: [{ name: 'a', expression: 'object.spec.replicas' }],
    validations: validations ?? [],
  },
});

const kind = { group: 'apps', version: 'v1', kind: 'Deployment' };
const declaration = declareKind(openApiV3Document('apis/apps/v1') as OpenApiDocument, kind);
const check = (of: ValidatingAdmissionPolicy) =>
  typeWarnings(of, declaration === undefined ? [] : [{ kind, type: declaration.type }], undefined);

it('checks the resources that a policy names without wildcards', () => {
  expect(namedResources(policy([]))).toEqual([{ group: 'apps', version: 'v1', resource: 'deployments' }]);
  const pod = { group: '', version: 'v1', kind: 'Pod' };
  expect(kindsToCheck([kind, pod, kind])).toEqual([pod, kind]);
});

it('reports no warnings for well-typed expressions', () => {
  const expression =
    "object.spec.replicas > 1 && object.spec.template.spec.containers.all(c, c.image != '') && object.spec.strategy.rollingUpdate.maxSurge == 1 && object.metadata.labels['a'] == 'b'";
  expect(check(policy([{ expression }]))).toEqual([]);
});

/** The messages are those of the official kube-controller-manager. */
it('reports type errors with their field and kind', () => {
  const messageExpression = "'wants replicas > 1, got ' + object.spec.replicas";
  const warnings = check(
    policy([{ expression: "object.spec.replicas > '1'", messageExpression }, { expression: "variables.a == 'x'" }]),
  );
  expect(warnings).toEqual([
    {
      fieldRef: 'spec.validations[0].expression',
      warning:
        "apps/v1, Kind=Deployment: ERROR: <input>:1:22: found no matching overload for '_>_' applied to '(int, string)'\n | object.spec.replicas > '1'\n | .....................^\n",
    },
    {
      fieldRef: 'spec.validations[0].messageExpression',
      warning: expect.stringContaining("found no matching overload for '_+_' applied to '(string, int)'"),
    },
    { fieldRef: 'spec.validations[1].expression', warning: expect.stringContaining("'(int, string)'") },
  ]);
});
