// Parses image references.

export interface ImageReference {
  /** Registry host with port; `docker.io` when none is written. */
  readonly registry: string;
  readonly repository: string;
  readonly tag: string | undefined;
  readonly digest: string | undefined;
  /** The reference for the engine, with `:latest` if there is neither tag nor digest. */
  readonly text: string;
}

const component = /^[a-z0-9]+(?:(?:\.|_|__|-+)[a-z0-9]+)*$/;
const tagPattern = /^[\w][\w.-]{0,127}$/;
const digestPattern = /^[a-z0-9]+(?:[.+_-][a-z0-9]+)*:[0-9a-fA-F]{32,}$/;

/** Undefined for an invalid name; the pod then waits with `InvalidImageName`. */
export function parseImageReference(name: string): ImageReference | undefined {
  const at = name.indexOf('@');
  const digest = at === -1 ? undefined : name.slice(at + 1);
  const rest = at === -1 ? name : name.slice(0, at);
  const colon = rest.lastIndexOf(':');
  const tagged = colon > rest.lastIndexOf('/');
  const tag = tagged ? rest.slice(colon + 1) : undefined;
  const path = tagged ? rest.slice(0, colon) : rest;
  const parts = path.split('/');
  const first = parts[0] ?? '';
  const hasRegistry = parts.length > 1 && (first.includes('.') || first.includes(':') || first === 'localhost');
  const components = hasRegistry ? parts.slice(1) : parts;
  if (!components.every((part) => component.test(part))) {
    return undefined;
  }
  if (tag !== undefined && !tagPattern.test(tag)) {
    return undefined;
  }
  if (digest !== undefined && !digestPattern.test(digest)) {
    return undefined;
  }
  const registry = hasRegistry && first !== 'index.docker.io' ? first : 'docker.io';
  const library = registry === 'docker.io' && components.length === 1 ? 'library/' : '';
  const effective = tag ?? (digest === undefined ? 'latest' : undefined);
  const text = `${path}${effective === undefined ? '' : `:${effective}`}${digest === undefined ? '' : `@${digest}`}`;
  return { registry, repository: library + components.join('/'), tag: effective, digest, text };
}

/** Why `parseImageReference` rejects a name, with the messages of the distribution/reference library. */
export function imageNameProblem(name: string): string {
  // The distribution/reference library takes a first component with capitals for a registry.
  const path = name.includes('/') ? name.replace(/^(localhost|[^/.:A-Z]*[.:A-Z][^/]*)\//, '') : `library/${name}`;
  const [repository = ''] = path.split(':');
  const hint = repository === repository.toLowerCase() ? '' : `: repository name (${repository}) must be lowercase`;
  return `invalid reference format${hint}`;
}

export type PullPolicy = 'Always' | 'IfNotPresent' | 'Never';

/** The API server defaults the policy. The rule by tag covers specs that bypassed it. */
export function pullPolicy(image: string, given: string | undefined): PullPolicy {
  if (given === 'Always' || given === 'IfNotPresent' || given === 'Never') {
    return given;
  }
  return parseImageReference(image)?.tag === 'latest' ? 'Always' : 'IfNotPresent';
}
