// Makes served kinds of a CustomResourceDefinition, like those that are built in.
import {
  type ApiObject,
  type CustomResourceDefinition,
  type CustomResourceDefinitionVersion,
  groupVersion,
  type ServedResource,
} from '@wherry/api';
import type { JsonObject } from '@wherry/formats';
import {
  compareVersionPriority,
  customResourceDecoder,
  customResourceFacts,
  customResourceStrategy,
  isCrdConditionTrue,
  parseScaleFields,
  SchemaCoercer,
  selectableFields,
  toStructuralSchema,
} from '@wherry/kinds';
import { encodingOf } from '../../cache/encoding.ts';
import type { CachedResource, ResourceCache } from '../../cache/resource-cache.ts';
import { REGISTRY_PREFIX } from '../../cache/watch-cache.ts';
import { attributesWith, type ServedKind, type StoredKind } from '../../resources/served-kind.ts';
import type { Convert } from './conversion-webhook.ts';
import { recodingOf } from './none-converter.ts';
import { type CodedVersion, webhookRecoding } from './webhook-converter.ts';

export interface ServedDefinition {
  /** What its objects are in the store, and how they are read from there. */
  readonly cached: CachedResource;
  /** Another text: objects in caches have to be read anew. */
  readonly reading: string;
  versions(cache: ResourceCache): readonly ServedKind[];
}

interface VersionParts extends CodedVersion {
  readonly version: CustomResourceDefinitionVersion;
}

const objectVerbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];
const partVerbs = ['get', 'patch', 'update'];

/** @param convert undefined: versions differ in nothing but their names */
export function servedDefinition(definition: CustomResourceDefinition, convert: Convert | undefined): ServedDefinition {
  const { spec, status } = definition;
  const { group } = spec;
  const names = status?.acceptedNames ?? spec.names;
  const namespaced = spec.scope === 'Namespaced';
  const all = spec.versions.map(
    (version): VersionParts => ({
      version,
      encoding: encodingOf(names.kind, groupVersion({ group, version: version.name })),
      structure: toStructuralSchema(version.schema?.openAPIV3Schema ?? {}),
    }),
  );
  const storage = all.find(({ version }) => version.storage);
  if (storage === undefined) {
    throw new Error(`No version of ${names.plural}.${group} is stored`);
  }
  const storedVersion = storage.encoding.apiVersion;
  const strategy = customResourceStrategy(storage.version, storage.structure);
  const fieldSelectors = Object.assign({}, ...spec.versions.map(selectableFields));
  const versionOf = ({ apiVersion }: ApiObject) => all.find(({ encoding }) => encoding.apiVersion === apiVersion);
  const cached: CachedResource = {
    prefix: `${REGISTRY_PREFIX}${group}/${names.plural}/`,
    namespaced,
    encoding: storage.encoding,
    attributesOf: attributesWith({ fieldSelectors }, namespaced),
    ...(convert === undefined
      ? { renew: (object) => renewed(storage, object) }
      : {
          // Only the webhook can bring an object into another version, and it may be away.
          renew: (object) => renewed(versionOf(object) ?? storage, object),
          encodingOf: (object) => versionOf(object)?.encoding ?? storage.encoding,
        }),
  };
  const served = all.filter(({ version }) => version.served).sort(byPreference);
  return {
    cached,
    reading: JSON.stringify([
      names,
      storage.version.name,
      (convert === undefined ? [storage] : all).map(({ version }) => version.schema),
      Object.keys(fieldSelectors),
      convert === undefined,
    ]),
    versions: (cache) => {
      const stored: StoredKind = {
        group,
        version: storage.version.name,
        resource: names.plural,
        kind: names.kind,
        apiVersion: storedVersion,
        namespaced,
        strategy,
        cache,
        ttlSeconds: undefined,
        versions: new Map(),
      };
      for (const [index, parts] of served.entries()) {
        const { version, structure } = parts;
        const resource = resourceOf(definition, version, index === 0);
        const kind: ServedKind = {
          resource,
          apiVersion: groupVersion(resource),
          node: customResourceFacts(version.schema?.openAPIV3Schema ?? {}, `${group}.${version.name}.${names.kind}`),
          stored,
          conversion: undefined,
          hasStatus: version.subresources?.status !== undefined,
          strategy: version === storage.version ? strategy : customResourceStrategy(version, structure),
          custom: {
            form: customResourceDecoder(structure),
            schema: version.schema?.openAPIV3Schema,
            isEnding: isCrdConditionTrue(definition, 'Terminating'),
            deprecation: deprecationOf(definition, version),
            scale: parseScaleFields(version),
            recoding:
              convert === undefined
                ? recodingOf(version, structure, storage)
                : webhookRecoding(parts, storage, convert),
          },
        };
        stored.versions.set(kind.apiVersion, kind);
      }
      return [...stored.versions.values()];
    },
  };
}

function byPreference(left: VersionParts, right: VersionParts): number {
  return compareVersionPriority(left.version.name, right.version.name);
}

/** An object as it would be stored today. */
function renewed({ structure, encoding: { apiVersion } }: CodedVersion, object: ApiObject): ApiObject {
  const coercer = new SchemaCoercer();
  const settled = coercer.root(structure, object as unknown as JsonObject as Record<string, never>);
  const { generation } = object.metadata ?? {};
  const isSame = !coercer.changed && object.apiVersion === apiVersion && generation !== undefined;
  if (isSame) return object;
  return { ...settled, apiVersion, metadata: { ...object.metadata, generation: generation ?? 1 } } as ApiObject;
}

function resourceOf(
  { spec, status }: CustomResourceDefinition,
  { name: version, subresources }: CustomResourceDefinitionVersion,
  preferred: boolean,
): ServedResource {
  const { group } = spec;
  const {
    plural,
    singular = '',
    kind,
    listKind,
    shortNames = [],
    categories = [],
  } = status?.acceptedNames ?? spec.names;
  const parts = [
    ...(subresources?.status === undefined ? [] : [{ name: 'status', group, version, kind, verbs: partVerbs }]),
    ...(subresources?.scale === undefined
      ? []
      : [{ name: 'scale', group: 'autoscaling', version: 'v1', kind: 'Scale', verbs: partVerbs }]),
  ];
  return {
    group,
    version,
    resource: plural,
    kind,
    namespaced: spec.scope === 'Namespaced',
    singular,
    ...(listKind === undefined ? {} : { listKind }),
    shortNames,
    categories,
    verbs: objectVerbs,
    preferred,
    returnsDeleted: false,
    subresources: parts,
  };
}

function deprecationOf(
  { spec: { group, names, versions } }: CustomResourceDefinition,
  { name, deprecated, deprecationWarning }: CustomResourceDefinitionVersion,
): string | undefined {
  if (deprecated !== true) return undefined;
  if (deprecationWarning !== undefined) return deprecationWarning;
  const [better] = versions
    .filter((other) => other.served && other.deprecated !== true && compareVersionPriority(other.name, name) < 0)
    .map((other) => other.name)
    .sort(compareVersionPriority);
  const instead = better === undefined ? '' : `; use ${group}/${better} ${names.kind}`;
  return `${group}/${name} ${names.kind} is deprecated${instead}`;
}
