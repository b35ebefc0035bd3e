// Upstream: k8s.io/pod-security-admission/api/helpers.go.
import { type FieldError, invalidValue } from '@wherry/api';

export type Level = 'privileged' | 'baseline' | 'restricted';

export interface LevelVersion {
  readonly level: Level;
  /** The Kubernetes 1.x minor version whose checks apply. */
  readonly version: number | 'latest';
}

export interface Policy {
  readonly enforce: LevelVersion;
  readonly audit: LevelVersion;
  readonly warn: LevelVersion;
}

const privileged: LevelVersion = { level: 'privileged', version: 'latest' };
export const defaultPolicy: Policy = { enforce: privileged, audit: privileged, warn: privileged };

const PREFIX = 'pod-security.kubernetes.io/';
const levels: readonly string[] = ['privileged', 'baseline', 'restricted'];
const versionPattern = /^v1\.(0|[1-9]\d*)$/;

type Labels = Readonly<Record<string, string>>;

/**
 * The policy in a namespace's labels. An invalid label is an error; an invalid level counts as restricted for `enforce`
 * and as privileged for `warn` and `audit`.
 */
export function policyOf(labels: Labels, defaults: Policy): { policy: Policy; errors: readonly FieldError[] } {
  const errors: FieldError[] = [];
  const mode = (name: 'enforce' | 'audit' | 'warn'): LevelVersion => {
    const level = labels[`${PREFIX}${name}`];
    const version = labels[`${PREFIX}${name}-version`];
    if (level === undefined && version === undefined) {
      return defaults[name];
    }
    return {
      level: level === undefined ? defaults[name].level : levelOf(level, name, errors),
      version: version === undefined ? defaults[name].version : versionOf(version, name, errors),
    };
  };
  const enforce = mode('enforce');
  const audit = mode('audit');
  const warn = warningLevel(mode('warn'), enforce, labels);
  return { policy: { enforce, audit, warn }, errors };
}

/**
 * A namespace that names only an enforced level also warns at it. Otherwise a Deployment whose pods are all refused
 * would be accepted in silence.
 */
function warningLevel(warn: LevelVersion, enforce: LevelVersion, labels: Labels): LevelVersion {
  const namesOnlyEnforce = isLevel(labels[`${PREFIX}enforce`] ?? '') && labels[`${PREFIX}warn`] === undefined;
  if (!namesOnlyEnforce || !isStricter(enforce.level, warn.level)) {
    return warn;
  }
  const version = labels[`${PREFIX}warn-version`] === undefined ? enforce.version : warn.version;
  return { level: enforce.level, version };
}

function levelOf(text: string, mode: string, errors: FieldError[]): Level {
  if (isLevel(text)) {
    return text;
  }
  errors.push(invalidValue(`metadata.labels[${PREFIX}${mode}]`, text, `must be one of ${levels.join(', ')}`));
  return mode === 'enforce' ? 'restricted' : 'privileged';
}

function versionOf(text: string, mode: string, errors: FieldError[]): number | 'latest' {
  const version = parseVersion(text);
  if (version === undefined) {
    errors.push(invalidValue(`metadata.labels[${PREFIX}${mode}-version]`, text, 'must be "latest" or "v1.x"'));
    return 'latest';
  }
  return version;
}

export function isLevel(text: string): text is Level {
  return levels.includes(text);
}

export function parseVersion(text: string): number | 'latest' | undefined {
  const minor = versionPattern.exec(text)?.[1];
  return text === 'latest' ? 'latest' : minor === undefined ? undefined : Number(minor);
}

/** `restricted:v1.30`, as in messages. */
export function policyText({ level, version }: LevelVersion): string {
  return `${level}:${version === 'latest' ? version : `v1.${version}`}`;
}

export function isStricter(left: Level, right: Level): boolean {
  return levels.indexOf(left) > levels.indexOf(right);
}
