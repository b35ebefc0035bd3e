// Webhook configurations and admission policies.
import type {
  ParamRef,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicyBindingSpec,
  ValidatingAdmissionPolicySpec,
  ValidatingWebhook,
  ValidatingWebhookConfiguration,
} from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { createErrors, row, updateErrors } from '../testing/validation-cases.ts';
import {
  validatingAdmissionPolicyBindingStrategy,
  validatingAdmissionPolicyStrategy,
  validatingWebhookStrategy,
} from './webhooks.ts';

const apiVersion = 'admissionregistration.k8s.io/v1';
const metadata = { name: 'x' };
const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] };

describe('a webhook', () => {
  const good: ValidatingWebhook = {
    name: 'a.hook.example',
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    clientConfig: { service: { namespace: 'n', name: 's', path: '/check' } },
    rules: [rule],
  };
  const configuration = (...webhooks: readonly Partial<ValidatingWebhook>[]): ValidatingWebhookConfiguration => ({
    apiVersion,
    kind: 'ValidatingWebhookConfiguration',
    metadata,
    webhooks: webhooks.map((webhook) => ({ ...good, ...webhook })),
  });
  const desired = 'desired format: https://host[/path]';

  const cases: readonly (readonly [string, Partial<ValidatingWebhook>, readonly string[]])[] = [
    ['everything it needs', {}, []],
    [
      'a short name, side effects and too much patience',
      { name: 'short', sideEffects: 'Some', timeoutSeconds: 31 },
      [
        'name: Invalid value: "short": should be a domain with at least three segments separated by dots',
        'sideEffects: Unsupported value: "Some": supported values: "None", "NoneOnDryRun"',
        'timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds',
      ],
    ],
    [
      'nothing it is for',
      { rules: [{}] },
      ['operations', 'apiGroups', 'apiVersions', 'resources'].map((field) => `rules[0].${field}: Required value`),
    ],
    [
      'stars beside others',
      {
        rules: [
          {
            operations: ['*', 'CREATE'],
            apiGroups: ['*', 'apps'],
            apiVersions: ['*', 'v1'],
            resources: ['*', 'pods/*', 'pods/log', '*/scale', 'a/scale', 'pods'],
            scope: 'Some',
          },
        ],
      },
      [
        'rules[0].operations: Invalid value: ["*","CREATE"]: if \'*\' is present, must not specify other operations',
        'rules[0].apiGroups: Invalid value: ["*","apps"]: if \'*\' is present, must not specify other API groups',
        'rules[0].apiVersions: Invalid value: ["*","v1"]: if \'*\' is present, must not specify other API versions',
        'rules[0].resources[2]: Invalid value: "pods/log": if \'pods/*\' is present, must not specify pods/log',
        'rules[0].resources[4]: Invalid value: "a/scale": if \'*/scale\' is present, must not specify a/scale',
        'rules[0].resources: Invalid value: ["*","pods/*","pods/log","*/scale","a/scale","pods"]: if \'*\' is present, must not specify other resources without subresources',
        'rules[0].scope: Unsupported value: "Some": supported values: "*", "Cluster", "Namespaced"',
      ],
    ],
    [
      'unknown review versions',
      { admissionReviewVersions: ['v2', 'v2', 'V'] },
      [
        'admissionReviewVersions[1]: Invalid value: "v2": duplicate version',
        expect.stringContaining('admissionReviewVersions[2]: Invalid value: "V": a DNS-1035 label'),
        'admissionReviewVersions: Invalid value: ["v2","v2","V"]: must include at least one of v1, v1beta1',
      ],
    ],
    [
      'no reviews',
      { admissionReviewVersions: [] },
      ['admissionReviewVersions: Required value: must specify one of v1, v1beta1'],
    ],
    [
      'a URL with forbidden parts',
      { clientConfig: { url: 'http://me@a.example/x?y=1#z' } },
      [
        `clientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme; ${desired}`,
        'clientConfig.url: Invalid value: "me": user information is not permitted in the URL',
        'clientConfig.url: Invalid value: "z": fragments are not permitted in the URL',
        'clientConfig.url: Invalid value: "y=1": query parameters are not permitted in the URL',
      ],
    ],
    [
      'a URL without a host',
      { clientConfig: { url: 'https:///x' } },
      [`clientConfig.url: Invalid value: "": host must be specified; ${desired}`],
    ],
    [
      'a URL that is none',
      { clientConfig: { url: 'https://a:b/' } },
      [
        `clientConfig.url: Required value: url must be a valid URL: parse "https://a:b/": invalid port ":b" after host; ${desired}`,
      ],
    ],
    ['no address', { clientConfig: {} }, ['clientConfig: Required value: exactly one of url or service is required']],
    [
      'a Service without a name',
      { clientConfig: { service: { namespace: '', name: '', path: 'a/B', port: 70_000 } } },
      [
        'clientConfig.service.name: Required value',
        'clientConfig.service.namespace: Required value',
        'clientConfig.service.port: Invalid value: 70000: port is not valid: must be between 1 and 65535, inclusive',
        'clientConfig.service.path: Invalid value: "a/B": must start with a \'/\'',
        'clientConfig.service.path: Invalid value: "a/B": segment[0] may not be empty',
        expect.stringContaining('clientConfig.service.path: Invalid value: "a/B": segment[1]: a lowercase RFC 1123'),
      ],
    ],
    [
      'conditions without names',
      { matchConditions: [{ name: '', expression: ' ' }] },
      ['matchConditions[0].expression: Required value', 'matchConditions[0].name: Required value'],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    const found = createErrors(validatingWebhookStrategy, configuration(change));
    expect(found.map((text) => text.replace(/^webhooks\[0\]\./, ''))).toEqual(expectedErrors);
  });

  it('needs a unique name, unless the old object had duplicates', () => {
    const twice = configuration({}, {});
    const refusal = 'webhooks[1].name: Duplicate value: "a.hook.example"';
    expect(createErrors(validatingWebhookStrategy, twice)).toEqual([refusal]);
    expect(updateErrors(validatingWebhookStrategy, configuration({}), twice)).toEqual([refusal]);
    expect(updateErrors(validatingWebhookStrategy, twice, configuration({}, {}, {}))).toEqual([]);
    expect(row(validatingWebhookStrategy, twice)).toMatchObject({ Webhooks: 2 });
  });
});

describe('an admission policy', () => {
  const policy = (change: Partial<ValidatingAdmissionPolicySpec>): ValidatingAdmissionPolicy => ({
    apiVersion,
    kind: 'ValidatingAdmissionPolicy',
    metadata,
    spec: { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'true' }], ...change },
  });

  const cases: readonly (readonly [string, Partial<ValidatingAdmissionPolicySpec>, readonly string[]])[] = [
    ['an expression', {}, []],
    [
      'nothing to say',
      { validations: [] },
      ['validations', 'auditAnnotations'].map(
        (field) => `spec.${field}: Required value: validations or auditAnnotations must contain at least one item`,
      ),
    ],
    ['nothing to look at', { matchConstraints: {} }, ['spec.matchConstraints.resourceRules: Required value']],
    [
      'parameters of no kind',
      { paramKind: { apiVersion: 'a/b/c', kind: 'A_b' } },
      [
        'spec.paramKind.apiVersion: Invalid value: "a/b/c": unexpected GroupVersion string: a/b/c',
        expect.stringContaining('spec.paramKind.kind: Invalid value: "A_b": may have mixed case, but should otherwise'),
      ],
    ],
    [
      'words that are none',
      {
        variables: [{ name: 'a-b', expression: '' }],
        validations: [{ expression: ' ', message: 'a\nb', messageExpression: ' ', reason: 'Mood' }],
      },
      [
        'spec.variables[0].name: Invalid value: "a-b": must be a valid CEL identifier',
        'spec.variables[0].expression: Required value: expression is not specified',
        'spec.validations[0].expression: Required value: expression is not specified',
        'spec.validations[0].messageExpression: Invalid value: " ": must be non-empty if specified',
        'spec.validations[0].message: Invalid value: "a\\nb": must not contain line breaks',
        'spec.validations[0].reason: Unsupported value: "Mood": supported values: "Forbidden", "Invalid", "RequestEntityTooLarge"',
      ],
    ],
    [
      'expressions that cannot be right',
      {
        paramKind: { apiVersion: 'v1', kind: 'ConfigMap' },
        matchConditions: [{ name: 'c', expression: 'object.x' }],
        variables: [
          { name: 'a', expression: '1' },
          { name: 'b', expression: 'variables.a + 1' },
          { name: 'wrong', expression: '1 + "a"' },
        ],
        validations: [
          { expression: 'variables.b == "x"', messageExpression: 'authorizer.path("/").check("get").reason()' },
          { expression: 'variables.wrong == params.x && variables.zz' },
          { expression: '1', messageExpression: '1' },
        ],
        auditAnnotations: [
          { key: 'k', valueExpression: 'null' },
          { key: 'l', valueExpression: '1' },
        ],
      },
      [
        'spec.matchConditions[0].expression: Invalid value: "object.x": must evaluate to bool but got dyn',
        `spec.variables[2].expression: Invalid value: "1 + \\"a\\"": compilation failed: ERROR: <input>:1:3: found no matching overload for '_+_' applied to '(int, string)'\n | 1 + "a"\n | ..^`,
        expect.stringContaining(`<input>:1:13: found no matching overload for '_==_' applied to '(int, string)'`),
        expect.stringContaining(`<input>:1:1: undeclared reference to 'authorizer' (in container '')`),
        expect.stringContaining(`<input>:1:41: undefined field 'zz'`),
        'spec.validations[2].expression: Invalid value: "1": must evaluate to bool but got int',
        'spec.validations[2].messageExpression: Invalid value: "1": must evaluate to string but got int',
        'spec.auditAnnotations[1].valueExpression: Invalid value: "1": must evaluate to one of [string null_type] but got int',
      ],
    ],
    [
      'the same annotation twice',
      {
        auditAnnotations: [
          { key: 'k', valueExpression: '"a"' },
          { key: 'k', valueExpression: '' },
        ],
      },
      [
        'spec.auditAnnotations[1].valueExpression: Required value: valueExpression is not specified',
        'spec.auditAnnotations[1].key: Duplicate value: "k"',
      ],
    ],
  ];
  it.each(cases)('with %s', (_name, change, expectedErrors) => {
    expect(createErrors(validatingAdmissionPolicyStrategy, policy(change))).toEqual(expectedErrors);
  });
});

describe('the binding of a policy', () => {
  const binding = (spec: ValidatingAdmissionPolicyBindingSpec): ValidatingAdmissionPolicyBinding => ({
    apiVersion,
    kind: 'ValidatingAdmissionPolicyBinding',
    metadata,
    spec,
  });

  it('needs a policy name and validation actions', () => {
    expect(createErrors(validatingAdmissionPolicyBindingStrategy, binding({}))).toEqual([
      'spec.policyName: Required value',
      'spec.validationActions: Required value',
    ]);
    const both = binding({ policyName: 'p', validationActions: ['Deny', 'Warn', 'Warn'] });
    expect(createErrors(validatingAdmissionPolicyBindingStrategy, both)).toEqual([
      'spec.validationActions[2]: Duplicate value: "Warn"',
      'spec.validationActions: Invalid value: ["Deny","Warn","Warn"]: must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
    ]);
  });

  it.each<readonly [ParamRef, readonly string[]]>([
    [{ name: 'n', parameterNotFoundAction: 'Deny' }, []],
    [
      {},
      [
        'spec.paramRef: Required value: one of name or selector must be specified',
        'spec.paramRef.parameterNotFoundAction: Required value',
      ],
    ],
    [
      { name: 'n', selector: {}, parameterNotFoundAction: 'Deny' },
      [
        'spec.paramRef.name: Forbidden: name and selector are mutually exclusive',
        'spec.paramRef.selector: Forbidden: name and selector are mutually exclusive',
      ],
    ],
  ])('with parameters %j', (paramRef, expectedErrors) => {
    const object = binding({ policyName: 'p', validationActions: ['Deny'], paramRef });
    expect(createErrors(validatingAdmissionPolicyBindingStrategy, object)).toEqual(expectedErrors);
    const shown = paramRef.name === undefined ? '<unset>' : '*/n';
    expect(row(validatingAdmissionPolicyBindingStrategy, object)).toMatchObject({ ParamRef: shown });
  });
});
