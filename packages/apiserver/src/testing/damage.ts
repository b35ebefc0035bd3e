// Values that a damaged disk, a lost encryption key or a wrong `etcdctl put` leaves in the store.
import type { ApiObject } from '@wherry/api';
import type { Random } from '@wherry/daemon';

type Damage = (object: ApiObject, random: Random) => Buffer;

const json = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const withNoise = (prefix: string, random: Random): Buffer => Buffer.concat([Buffer.from(prefix), random.bytes(40)]);
const withMetadata = (object: ApiObject, fields: object): Buffer =>
  json({ ...object, metadata: { ...object.metadata, ...fields } });

/** Each makes the value of any kind unreadable. */
export const damages: Readonly<Record<string, Damage>> = {
  empty: () => Buffer.alloc(0),
  text: () => Buffer.from('garbage'),
  noise: (_, random) => withNoise('', random),
  truncated: (object, random) => json(object).subarray(0, random.integer(json(object).length - 1)),
  protobuf: (_, random) => withNoise('k8s\0', random),
  encrypted: (_, random) => withNoise('k8s:enc:aescbc:v1:lost:', random),
  'no object': (_, random) => json([null, 7, 'text', [], {}][random.integer(5)]),
  'no metadata': (object) => json({ ...object, metadata: 7 }),
  'another name': (object) => withMetadata(object, { name: 'another' }),
  'wrong labels': (object) => withMetadata(object, { labels: { a: 1 } }),
  'wrong owners': (object) => withMetadata(object, { ownerReferences: 'text' }),
  'wrong time': (object) => withMetadata(object, { deletionTimestamp: 'soon' }),
  'unbalanced field set': ({ kind, apiVersion, metadata: { name, namespace } = {} }) => {
    const metadata = { managedFields: [{ fieldsV1: { 'f:a': {} } }], name, namespace, uid: 'u' };
    return Buffer.from(JSON.stringify({ kind, apiVersion, metadata }).replace('{}', '{'));
  },
};
