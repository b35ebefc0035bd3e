// Reads --audit-policy-file. Upstream: audit/policy/reader.go and apis/audit/validation in k8s.io/apiserver/pkg.
import {
  aggregateText,
  dns1123SubdomainProblems,
  type FieldError,
  invalidValue,
  notSupported,
  required,
} from '@wherry/api';
import { decodeTypedFile, parseTypedFile, type Source, type Warn } from '@wherry/client';
import type { Decoded } from '@wherry/formats';
import { type AuditPolicy, auditLevels, auditStages } from './policy.ts';

const strings = ['string'] as const;
const ruleShape = {
  level: 'string',
  users: strings,
  userGroups: strings,
  verbs: strings,
  resources: [{ group: 'string', resources: strings, resourceNames: strings }],
  namespaces: strings,
  nonResourceURLs: strings,
  omitStages: strings,
  omitManagedFields: 'boolean',
} as const;
const format = {
  forms: [{ apiVersion: 'audit.k8s.io/v1', kind: 'Policy' }],
  assumed: { kind: 'Policy' },
  shape: {
    metadata: { name: 'string', namespace: 'string', labels: { '*': 'string' }, annotations: { '*': 'string' } },
    rules: [ruleShape],
    omitStages: strings,
    omitManagedFields: 'boolean',
  },
} as const;

/**
 * @param warn gets the unknown and repeated keys, with which upstream starts too
 * @throws Error that names each wrong field
 */
export function parseAuditPolicy(source: Source, warn: Warn): AuditPolicy {
  const policy = decodeTypedFile(parseTypedFile(source), format, warn);
  const { rules = [], omitStages } = policy;
  const errors = [
    ...stageErrors(omitStages, 'omitStages'),
    ...rules.flatMap((rule, index) => ruleErrors(rule, `rules[${index}]`)),
  ];
  if (errors.length > 0) {
    throw new Error(aggregateText(errors));
  }
  if (rules.length === 0) {
    throw new Error('loaded illegal policy with 0 rules');
  }
  return policy as AuditPolicy;
}

function ruleErrors(rule: Decoded<typeof ruleShape>, path: string): readonly FieldError[] {
  const { level = '', nonResourceURLs = [], resources = [], namespaces = [] } = rule;
  const errors: FieldError[] = [];
  if (level === '') {
    errors.push(required(`${path}.level`));
  } else if (!auditLevels.some((known) => known === level)) {
    errors.push(notSupported(`${path}.level`, level, auditLevels));
  }
  for (const [index, url] of nonResourceURLs.entries()) {
    const at = `${path}.nonResourceURLs[${index}]`;
    if (url !== '*' && !url.startsWith('/')) {
      errors.push(invalidValue(at, url, "non-resource URL rules must begin with a '/' character"));
    }
    if (url.slice(0, -1).includes('*')) {
      errors.push(invalidValue(at, url, "non-resource URL wildcards '*' must be the final character of the rule"));
    }
  }
  for (const { group = '', resources: names = [], resourceNames = [] } of resources) {
    const problems = group === '' || group === '*' ? [] : dns1123SubdomainProblems(group);
    if (problems.length > 0) {
      errors.push(invalidValue(`${path}.resources.group`, group, problems.join(',')));
    }
    if (resourceNames.length > 0 && names.length === 0) {
      const detail = 'using resourceNames requires at least one resource';
      errors.push(invalidValue(`${path}.resources.resourceNames`, resourceNames, detail));
    }
  }
  errors.push(...stageErrors(rule.omitStages, `${path}.omitStages`));
  if (nonResourceURLs.length > 0 && resources.length + namespaces.length > 0) {
    const detail = 'rules cannot apply to both regular resources and non-resource URLs';
    errors.push(invalidValue(`${path}.nonResourceURLs`, nonResourceURLs, detail));
  }
  return errors;
}

function stageErrors(stages: readonly string[] | undefined, path: string): readonly FieldError[] {
  return (stages ?? []).flatMap((stage, index) =>
    auditStages.some((known) => known === stage)
      ? []
      : [invalidValue(`${path}[${index}]`, stage, `allowed stages are ${auditStages.join(',')}`)],
  );
}
