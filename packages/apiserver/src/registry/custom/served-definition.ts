// Builds served kinds from a CustomResourceDefinition, in the same form as the built-in ones.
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
  pruningSchema,
  SchemaCoercer,
  selectableFields,
  toStructuralSchema,
} from '@wherry/kinds';
import { encodingOf } from '../../cache/encoding.ts';
import type { CachedResource, ResourceCache } from '../../cache/resource-cache.ts';
import { REGISTRY_PREFIX } from '../../cache/watch-cache.ts';
import { decodeCustom } from '../../resources/decode-stored.ts';
import { attributeExtractor, type ServedKind, type StoredKind } from '../../resources/served-kind.ts';
import type { Convert } from './conversion-webhook.ts';
import { noneConverter } from './none-converter.ts';
import { type CodedVersion, webhookConverter } from './webhook-converter.ts';

export interface ServedDefinition {
  /** Where its objects are stored and how they are decoded. */
  readonly cached: CachedResource;
  /** When this changes, the cached objects must be decoded again. */
  readonly cacheFingerprint: string;
  /** The resource with its served versions, of which there may be none. */
  storedKind(cache: ResourceCache): StoredKind;
}

interface VersionParts extends CodedVersion {
  readonly version: CustomResourceDefinitionVersion;
}

const objectVerbs = ['delete', 'deletecollection', 'get', 'list', 'patch', 'create', 'update', 'watch'];
const subresourceVerbs = ['get', 'patch', 'update'];

/**
 * As upstream, an object is unreadable if the definition has lost the version in which it is stored.
 * @param convert undefined for conversion strategy None
 */
export function servedDefinition(definition: CustomResourceDefinition, convert: Convert | undefined): ServedDefinition {
  const { spec, status } = definition;
  const { group } = spec;
  const names = status?.acceptedNames ?? spec.names;
  const namespaced = spec.scope === 'Namespaced';
  const all = spec.versions.map(
    (version): VersionParts => ({
      version,
      encoding: encodingOf(names.kind, groupVersion({ group, version: version.name })),
      structure: toStructuralSchema(pruningSchema(spec, version.schema?.openAPIV3Schema)),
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
    name: `${names.plural}.${group}`,
    prefix: `${REGISTRY_PREFIX}${group}/${names.plural}/`,
    namespaced,
    encoding: storage.encoding,
    attributesOf: attributeExtractor({ fieldSelectors }),
    decode(stored) {
      const object = decodeCustom(stored);
      if (versionOf(object) !== undefined) {
        return object;
      }
      throw new Error(`request to convert CR from an invalid group/version: ${object.apiVersion}`);
    },
    ...(convert === undefined
      ? { normalize: (object) => normalized(storage, object) }
      : {
          // Objects are cached in the version they were stored in, because the conversion webhook may be unavailable.
          normalize: (object) => normalized(versionOf(object) ?? storage, object),
          encodingOf: (object) => versionOf(object)?.encoding ?? storage.encoding,
        }),
  };
  const served = all.filter(({ version }) => version.served).sort(byPreference);
  return {
    cached,
    cacheFingerprint: JSON.stringify([
      names,
      namespaced,
      spec.preserveUnknownFields,
      storage.version.name,
      (convert === undefined ? [storage] : all).map(({ version }) => version.schema),
      Object.keys(fieldSelectors),
      all.map(({ version }) => version.name),
      convert === undefined,
    ]),
    storedKind: (cache) => {
      const storedKind: StoredKind = {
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
          node: customResourceFacts(
            pruningSchema(spec, version.schema?.openAPIV3Schema),
            `${group}.${version.name}.${names.kind}`,
          ),
          storedKind,
          conversion: undefined,
          hasStatus: version.subresources?.status !== undefined,
          strategy: version === storage.version ? strategy : customResourceStrategy(version, structure),
          custom: {
            decoder: customResourceDecoder(structure),
            schema: version.schema?.openAPIV3Schema,
            isTerminating: isCrdConditionTrue(definition, 'Terminating'),
            establishedMs: establishedMs(definition),
            deprecation: deprecationOf(definition, version),
            scale: parseScaleFields(version),
            converter:
              convert === undefined
                ? noneConverter(version, structure, storage)
                : webhookConverter(parts, storage, convert),
          },
        };
        storedKind.versions.set(kind.apiVersion, kind);
      }
      return storedKind;
    },
  };
}

function byPreference(left: VersionParts, right: VersionParts): number {
  return compareVersionPriority(left.version.name, right.version.name);
}

/** Prunes and defaults a stored object by the current schema. */
function normalized({ structure, encoding: { apiVersion } }: CodedVersion, object: ApiObject): ApiObject {
  const coercer = new SchemaCoercer();
  const coerced = coercer.root(structure, object as unknown as JsonObject as Record<string, never>);
  const { generation } = object.metadata ?? {};
  const isSame = !coercer.changed && object.apiVersion === apiVersion && generation !== undefined;
  if (isSame) {
    return object;
  }
  return { ...coerced, apiVersion, metadata: { ...object.metadata, generation: generation ?? 1 } } as ApiObject;
}

function resourceOf(
  { spec, status }: CustomResourceDefinition,
  { name: version, subresources }: CustomResourceDefinitionVersion,
  preferred: boolean,
): ServedResource {
  const { group } = spec;
  const names = status?.acceptedNames ?? spec.names;
  const { plural, singular = '', kind, listKind, shortNames = [], categories = [] } = names;
  const parts = [
    ...(subresources?.status === undefined ? [] : [{ name: 'status', group, version, kind, verbs: subresourceVerbs }]),
    ...(subresources?.scale === undefined
      ? []
      : [{ name: 'scale', group: 'autoscaling', version: 'v1', kind: 'Scale', verbs: subresourceVerbs }]),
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
  if (deprecated !== true) {
    return undefined;
  }
  if (deprecationWarning !== undefined) {
    return deprecationWarning;
  }
  const [replacement] = versions
    .filter((other) => other.served && other.deprecated !== true && compareVersionPriority(other.name, name) < 0)
    .map((other) => other.name)
    .sort(compareVersionPriority);
  const instead = replacement === undefined ? '' : `; use ${group}/${replacement} ${names.kind}`;
  return `${group}/${name} ${names.kind} is deprecated${instead}`;
}

/** A kind is served from the moment when its names are accepted, while this condition is still false. */
function establishedMs({ status }: CustomResourceDefinition): number | undefined {
  const established = status?.conditions?.find(({ type }) => type === 'Established');
  const time = established?.lastTransitionTime;
  return time === undefined ? undefined : Date.parse(time);
}
