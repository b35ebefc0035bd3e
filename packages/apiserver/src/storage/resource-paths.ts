import { type GroupResource, resourceTable } from '@wherry/api';

/** Upstream's storage paths where they are not simply the plural name. */
const storagePaths: Readonly<Record<string, string>> = {
  '/nodes': 'minions',
  '/services': 'services/specs',
  '/endpoints': 'services/endpoints',
  '/replicationcontrollers': 'controllers',
  'networking.k8s.io/ingresses': 'ingress',
  'apiregistration.k8s.io/apiservices': 'apiregistration.k8s.io/apiservices',
  'apiextensions.k8s.io/customresourcedefinitions': 'apiextensions.k8s.io/customresourcedefinitions',
};

/** The path of a resource's objects below `/registry/`. */
export function storagePath({ group, resource }: GroupResource): string {
  return storagePaths[`${group}/${resource}`] ?? resource;
}

const byPath = new Map<string, GroupResource>();
for (const { group, resource } of resourceTable) {
  const path = storagePath({ group, resource });
  // Both Event APIs share one path; the first in the table wins.
  if (!byPath.has(path)) {
    byPath.set(path, { group, resource });
  }
}

const NO_RESOURCE: GroupResource = { group: '', resource: '' };

/** The resource that a key belongs to; empty for other keys and for the whole registry. */
export function resourceAt(key: string): GroupResource {
  const [, , first = '', second = ''] = key.split('/', 4);
  const known = byPath.get(first) ?? byPath.get(`${first}/${second}`);
  if (known !== undefined) {
    return known;
  }
  // Custom resources are stored below their group, whose name contains a dot.
  return first.includes('.') && second !== '' ? { group: first, resource: second } : NO_RESOURCE;
}
