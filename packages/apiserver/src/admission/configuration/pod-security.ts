// Upstream: load and validation in k8s.io/pod-security-admission/admission/api.
import {
  aggregateText,
  dns1123LabelProblems,
  dns1123SubdomainProblems,
  duplicate,
  type FieldError,
  invalidValue,
} from '@wherry/api';
import { decodeStrictFile, type Source, type Warn } from '@wherry/client';
import type { PodSecurityOptions } from '../pod-security/plugin.ts';
import { isLevel, type LevelVersion, type Policy, parseVersion } from '../pod-security/policy.ts';

const GROUP = 'pod-security.admission.config.k8s.io';
const KIND = 'PodSecurityConfiguration';
const forms = [
  { apiVersion: `${GROUP}/v1`, kind: KIND },
  { apiVersion: `${GROUP}/v1beta1`, kind: KIND },
  { apiVersion: `${GROUP}/v1alpha1`, kind: KIND },
] as const;
const shape = {
  defaults: {
    enforce: 'string',
    'enforce-version': 'string',
    audit: 'string',
    'audit-version': 'string',
    warn: 'string',
    'warn-version': 'string',
  },
  exemptions: { usernames: ['string'], namespaces: ['string'], runtimeClasses: ['string'] },
} as const;

const nameRules = {
  usernames: (name: string): readonly string[] => (name === '' ? ['username must not be empty'] : []),
  namespaces: dns1123LabelProblems,
  runtimeClasses: dns1123SubdomainProblems,
} as const;

/** @throws Error that names each wrong field */
export function readPodSecurity(source: Source, warn: Warn): PodSecurityOptions {
  const isEmpty = source.length === 0;
  if (isEmpty) {
    warn('the file is empty, so nothing is enforced by default');
  }
  const { defaults = {}, exemptions = {} } = isEmpty ? {} : decodeStrictFile(source, forms, shape);
  const errors: FieldError[] = [];
  const levelVersion = (mode: keyof Policy): LevelVersion => {
    const level = defaults[mode] || 'privileged';
    const versionText = defaults[`${mode}-version`] || 'latest';
    const version = parseVersion(versionText);
    if (!isLevel(level)) {
      errors.push(invalidValue(`defaults.${mode}`, level, 'must be one of privileged, baseline, restricted'));
    }
    if (version === undefined) {
      errors.push(invalidValue(`defaults.${mode}-version`, versionText, 'must be "latest" or "v1.x"'));
    }
    return { level: isLevel(level) ? level : 'restricted', version: version ?? 'latest' };
  };
  const exempt = (field: keyof typeof nameRules): ReadonlySet<string> => {
    const names = new Set<string>();
    for (const [index, name] of (exemptions[field] ?? []).entries()) {
      const path = `exemptions.${field}[${index}]`;
      const problems = nameRules[field](name);
      if (problems.length > 0) {
        errors.push(invalidValue(path, name, problems.join(', ')));
      } else if (names.has(name)) {
        errors.push(duplicate(path, name));
      }
      names.add(name);
    }
    return names;
  };
  const options = {
    defaults: { enforce: levelVersion('enforce'), audit: levelVersion('audit'), warn: levelVersion('warn') },
    exemptions: {
      usernames: exempt('usernames'),
      namespaces: exempt('namespaces'),
      runtimeClasses: exempt('runtimeClasses'),
    },
  };
  if (errors.length > 0) {
    throw new Error(aggregateText(errors));
  }
  return options;
}
