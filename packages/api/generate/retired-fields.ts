// Fields that Kubernetes has removed or changed, and that stored objects may have. Protobuf decodes all of them, but only
// those of a version that is no longer served are in a schema.
import type { SchemaDocument, Schemas } from './document.ts';
import type { MessageField, Messages } from './extract-fields.ts';

const CORE = 'k8s.io.api.core.v1';
const DEVICES = 'k8s.io.api.resource.v1alpha3';
const MIGRATION = 'k8s.io.api.storagemigration.v1alpha1';

/** A field without `omitempty` is required. */
const ofServedVersions: Messages = {
  [`${CORE}.PodSpec`]: { workloadRef: { n: 42, t: `${CORE}.WorkloadReference`, omitempty: 1, pointer: 1 } },
  [`${CORE}.WorkloadReference`]: {
    name: { n: 1, t: 'string' },
    podGroup: { n: 2, t: 'string' },
    podGroupReplicaKey: { n: 3, t: 'string', omitempty: 1 },
  },
  [`${DEVICES}.CELDeviceSelector`]: { expression: { n: 1, t: 'string' } },
  [`${DEVICES}.DeviceSelector`]: { cel: { n: 1, t: `${DEVICES}.CELDeviceSelector`, omitempty: 1, pointer: 1 } },
  [`${DEVICES}.DeviceTaintSelector`]: {
    deviceClassName: { n: 1, t: 'string', omitempty: 1, pointer: 1 },
    selectors: { n: 5, t: `${DEVICES}.DeviceSelector`, omitempty: 1, repeated: 1 },
  },
};

const ofFormerVersions: Messages = {
  [`${MIGRATION}.GroupVersionResource`]: {
    group: { n: 1, t: 'string', omitempty: 1 },
    version: { n: 2, t: 'string', omitempty: 1 },
    resource: { n: 3, t: 'string', omitempty: 1 },
  },
  [`${MIGRATION}.MigrationCondition`]: {
    type: { n: 1, t: 'string' },
    status: { n: 2, t: 'string' },
    lastUpdateTime: { n: 3, t: 'k8s.io.apimachinery.pkg.apis.meta.v1.Time', omitempty: 1 },
    reason: { n: 4, t: 'string', omitempty: 1 },
    message: { n: 5, t: 'string', omitempty: 1 },
    // A field of v1beta1, which is stored in this version.
    observedGeneration: { n: 6, t: 'int64', omitempty: 1 },
  },
  [`${MIGRATION}.StorageVersionMigrationSpec`]: {
    resource: { n: 1, t: `${MIGRATION}.GroupVersionResource` },
    continueToken: { n: 2, t: 'string', omitempty: 1 },
  },
  [`${MIGRATION}.StorageVersionMigrationStatus`]: {
    conditions: { n: 1, t: `${MIGRATION}.MigrationCondition`, omitempty: 1, repeated: 1 },
  },
};

export function withRetiredFields(messages: Messages): Messages {
  const all = { ...messages };
  for (const [name, fields] of Object.entries({ ...ofServedVersions, ...ofFormerVersions })) {
    all[name] = { ...messages[name], ...fields };
  }
  return all;
}

export function withRetiredProperties(schemas: Schemas): Schemas {
  const all = { ...schemas };
  for (const [message, fields] of Object.entries(ofFormerVersions)) {
    const current = schemas[definitionOf(message)];
    const properties = { ...current?.properties };
    const required = new Set(current?.required);
    for (const [name, field] of Object.entries(fields)) {
      properties[name] = schemaOf(field, properties[name]);
      if (field.omitempty !== 1) {
        required.add(name);
      }
    }
    const sorted = Object.fromEntries(Object.entries(properties).sort(([a], [b]) => (a < b ? -1 : 1)));
    all[definitionOf(message)] = { ...current, properties: sorted, required: [...required] };
  }
  return all;
}

const scalars: Schemas = { string: { type: 'string' }, int64: { type: 'integer', format: 'int64' } };

/** @param current the field's schema in the checkout, which says how a list is merged */
function schemaOf({ t, repeated }: MessageField, current: SchemaDocument | undefined): SchemaDocument {
  const single = scalars[t] ?? { $ref: `#/definitions/${definitionOf(t)}` };
  return repeated === 1 ? { type: 'array', 'x-kubernetes-list-type': 'atomic', ...current, items: single } : single;
}

function definitionOf(message: string): string {
  return message.replace(/^k8s\.io\./, 'io.k8s.');
}
