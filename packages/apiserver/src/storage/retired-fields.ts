// Fields that a release has stored and Kubernetes has since removed. Decoding would drop them, so their values move
// into an annotation. As every migration, this happens when an object is read, and its next update stores the result.
import type { ApiObject } from '@wherry/api';
import { isObject } from '@wherry/formats';

/** The annotation's value is a JSON object with each field's path and former value. */
const ANNOTATION = 'wherry.io/retired-fields';

interface Retired {
  /** The object that had the fields. */
  readonly at: string;
  readonly fields: readonly string[];
  /** All of that object is retired with them. */
  readonly takesParent?: true;
}

const workloadRefAt = (at: string): readonly Retired[] => [{ at, fields: ['workloadRef'] }];
const inTemplate = workloadRefAt('spec.template.spec');

const retiredByKind: Readonly<Record<string, readonly Retired[]>> = {
  Pod: workloadRefAt('spec'),
  PodTemplate: workloadRefAt('template.spec'),
  CronJob: workloadRefAt('spec.jobTemplate.spec.template.spec'),
  DaemonSet: inTemplate,
  Deployment: inTemplate,
  Job: inTemplate,
  ReplicaSet: inTemplate,
  ReplicationController: inTemplate,
  StatefulSet: inTemplate,
  // The rest of the selector would select more devices than its writer meant. A rule without a selector selects none.
  DeviceTaintRule: [{ at: 'spec.deviceSelector', fields: ['deviceClassName', 'selectors'], takesParent: true }],
  StorageVersionMigration: [
    { at: 'spec', fields: ['continueToken'] },
    { at: 'spec.resource', fields: ['version'] },
  ],
};

/** @returns the object itself if it has none of the fields */
export function withRetiredFieldsKept(kind: string, object: ApiObject): ApiObject {
  const paths = (retiredByKind[kind] ?? []).flatMap(({ at, fields, takesParent }) => {
    const present = fields.map((field) => `${at}.${field}`).filter((path) => valueAt(object, path) !== undefined);
    return takesParent && present.length > 0 ? [at] : present;
  });
  if (paths.length === 0) {
    return object;
  }
  const kept = JSON.stringify(Object.fromEntries(paths.map((path) => [path, valueAt(object, path)])));
  const rest = paths.reduce<unknown>((value, path) => without(value, path.split('.')), object) as ApiObject;
  return {
    ...rest,
    metadata: { ...rest.metadata, annotations: { ...rest.metadata?.annotations, [ANNOTATION]: kept } },
  };
}

const valueAt = (object: unknown, path: string): unknown =>
  path.split('.').reduce((value, name) => (isObject(value) ? value[name] : undefined), object);

function without(value: unknown, [name = '', ...inner]: readonly string[]): unknown {
  const { [name]: part, ...others } = value as Readonly<Record<string, unknown>>;
  return inner.length === 0 ? others : { ...others, [name]: without(part, inner) };
}
