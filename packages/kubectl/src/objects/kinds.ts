import { type Resource, resourceTable } from '@wherry/api';

/**
 * The name by which commands recognize a kind. A custom resource has its group appended, as in
 * `Service.serving.knative.dev`, so that it is not taken for the built-in kind of the same name.
 */
export function distinctKind({ group, kind }: Pick<Resource, 'group' | 'kind'>): string {
  return resourceTable.some((builtIn) => builtIn.group === group) ? kind : `${kind}.${group}`;
}
