// The OpenAPI v2 document covers all kinds and changes with every CRD. Each kind's part is therefore encoded once, and
// the document is concatenated from the parts.

import { type CustomKind, customOpenApiV2Part, openApiV2Document, type ServedResource } from '@wherry/api';
import { KUBERNETES_VERSION } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';
import { openApiV2Protobuf } from './open-api-v2-protobuf.ts';

/** Fields as JSON, without the braces around them. */
interface Texts {
  readonly paths: string;
  readonly definitions: string;
}

export class OpenApiV2 {
  readonly #texts = new WeakMap<ServedResource, Texts>();
  readonly #messages = new WeakMap<ServedResource, Buffer>();
  #builtInTexts: (Texts & { readonly others: string }) | undefined;
  #builtInMessage: Buffer | undefined;

  json(kinds: readonly CustomKind[]): Buffer {
    this.#builtInTexts ??= builtInTexts();
    const builtIn = this.#builtInTexts;
    const parts = [builtIn, ...kinds.map((kind) => encodeOnce(this.#texts, kind, textsOf))];
    const fields = (name: keyof Texts): string => parts.map((part) => part[name]).join();
    return Buffer.from(`{${builtIn.others},"paths":{${fields('paths')}},"definitions":{${fields('definitions')}}}`);
  }

  /** Concatenated protobuf messages are merged by the reader. */
  protobuf(kinds: readonly CustomKind[]): Buffer {
    this.#builtInMessage ??= openApiV2Protobuf(openApiV2Document(KUBERNETES_VERSION));
    return Buffer.concat([
      this.#builtInMessage,
      ...kinds.map((kind) => encodeOnce(this.#messages, kind, openApiV2Protobuf)),
    ]);
  }
}

type Part = ReturnType<typeof customOpenApiV2Part>;

function encodeOnce<T>(cache: WeakMap<ServedResource, T>, kind: CustomKind, encode: (part: Part) => T): T {
  return getOrInsert(cache, kind.resource, () => encode(customOpenApiV2Part(kind)));
}

function textsOf({ paths, definitions }: Part): Texts {
  return { paths: fieldsText(paths), definitions: fieldsText(definitions) };
}

function builtInTexts(): Texts & { readonly others: string } {
  const { paths, definitions, ...others } = openApiV2Document(KUBERNETES_VERSION);
  return { paths: fieldsText(paths), definitions: fieldsText(definitions), others: fieldsText(others) };
}

function fieldsText(fields: unknown): string {
  return JSON.stringify(fields).slice(1, -1);
}
