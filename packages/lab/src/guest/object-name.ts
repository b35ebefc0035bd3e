import { type ApiObject, groupVersion, type Resource, resources } from '@wherry/api';

/** An object of a built-in resource, as a step names it. */
export interface ObjectName {
  readonly resource: Resource;
  readonly name: string;
  /** Absent for a cluster-wide object. */
  readonly namespace?: string;
}

const builtIn: readonly Resource[] = Object.values(resources);

const shortNames: ReadonlyMap<string, string> = new Map([
  ['cm', 'configmaps'],
  ['deploy', 'deployments'],
  ['ds', 'daemonsets'],
  ['ns', 'namespaces'],
  ['pdb', 'poddisruptionbudgets'],
  ['po', 'pods'],
  ['pvc', 'persistentvolumeclaims'],
  ['rs', 'replicasets'],
  ['sa', 'serviceaccounts'],
  ['sts', 'statefulsets'],
  ['svc', 'services'],
]);

/**
 * @param type a plural, a kind or a short name
 * @returns undefined unless the resource is built in, and the name is known before the run
 */
export function objectNamed(type: string, name: string | undefined, namespace: string): ObjectName | undefined {
  const word = shortNames.get(type) ?? type.toLowerCase();
  const resource = builtIn.find((each) => each.resource === word || each.kind.toLowerCase() === word);
  if (resource === undefined || name === undefined || `${namespace}/${name}`.includes('{{')) {
    return undefined;
  }
  return resource.namespaced ? { resource, name, namespace } : { resource, name };
}

export const isBuiltIn = ({ apiVersion, kind }: ApiObject): boolean =>
  builtIn.some((each) => each.kind === kind && groupVersion(each) === apiVersion);

export function describeObject({ resource, name, namespace }: ObjectName): string {
  return `${resource.kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`;
}
