import type { ApiObject } from '@wherry/api';
import { parseWithEntries } from '../managedfields/entries-json.ts';

/** An entry's protobuf encoding. The size stays known after the bytes are evicted. */
export interface CachedMessage {
  readonly size: number;
  bytes: Buffer | undefined;
}

/** The labels and fields that selectors match, extracted once per revision. */
export interface Attributes {
  readonly labels: Readonly<Record<string, string>>;
  /** The fields omit empty values, and the name and namespace, which the entry has. */
  readonly fields: Readonly<Record<string, string>>;
}

/** One revision of one object: the JSON that all clients get, and its selectable attributes. Immutable. */
export class Entry {
  readonly key: string;
  readonly namespace: string;
  readonly name: string;
  readonly revision: number;
  readonly bytes: Buffer;
  readonly attributes: Attributes;
  /**
   * The stored bytes lack current defaults, or have an old version, media type or encryption key, so the next update
   * writes even if nothing changed.
   */
  readonly isOutdated: boolean;
  /** The cached protobuf encoding; only ProtobufMessages writes it. */
  protobuf: CachedMessage | undefined;
  #object: WeakRef<ApiObject> | undefined;

  constructor(
    identity: { readonly key: string; readonly namespace: string; readonly name: string },
    revision: number,
    bytes: Buffer,
    object: ApiObject | undefined,
    attributes: Attributes,
    isOutdated = false,
  ) {
    this.key = identity.key;
    this.namespace = identity.namespace;
    this.name = identity.name;
    this.revision = revision;
    this.bytes = bytes;
    this.attributes = attributes;
    this.isOutdated = isOutdated;
    this.protobuf = undefined;
    this.#object = object && new WeakRef(object);
  }

  /** The decoded object, which is shared and must not be mutated. It is held weakly and decoded again when needed. */
  object(): ApiObject {
    let object = this.#object?.deref();
    if (object === undefined) {
      object = parseWithEntries(this.bytes.toString());
      this.#object = new WeakRef(object);
    }
    return object;
  }

  /**
   * Lets the decoded object die young. Only a full collection clears a WeakRef, so otherwise every written object is
   * copied to the old generation: 14 KB for each Pod.
   */
  forgetObject(): void {
    this.#object = undefined;
  }
}
