import type { ApiClient } from './api-client.ts';

/** A value's schema in the official OpenAPI document. */
export interface Schema {
  readonly $ref?: string;
  readonly type?: 'string' | 'integer' | 'number' | 'boolean' | 'array' | 'object';
  readonly format?: string;
  readonly enum?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly 'x-kubernetes-int-or-string'?: boolean;
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

export class Schemas {
  readonly #official: Readonly<Record<string, Schema>>;
  readonly #kinds = new Map<string, string>();

  constructor(official: Readonly<Record<string, Schema>>) {
    this.#official = official;
    for (const [name, schema] of Object.entries(official)) {
      for (const { group, version, kind } of schema['x-kubernetes-group-version-kind'] ?? []) {
        this.#kinds.set(`${group === '' ? version : `${group}/${version}`} ${kind}`, name);
      }
    }
  }

  ofKind(apiVersion: string, kind: string): Schema {
    const name = this.#kinds.get(`${apiVersion} ${kind}`);
    if (name === undefined) {
      throw new Error(`The official server knows no ${apiVersion} ${kind}`);
    }
    return { $ref: `#/definitions/${name}` };
  }

  /** Follows a reference. */
  resolve(schema: Schema): Schema {
    return schema.$ref === undefined ? schema : (this.#official[schema.$ref.slice('#/definitions/'.length)] ?? {});
  }

  /** The format of a value that has a special string form. */
  static formOf(schema: Schema): 'quantity' | 'intOrString' | 'time' | undefined {
    const { $ref = '' } = schema;
    if (schema['x-kubernetes-int-or-string'] === true) {
      return 'intOrString';
    }
    if ($ref.endsWith('.Quantity')) {
      return 'quantity';
    }
    if ($ref.endsWith('.IntOrString')) {
      return 'intOrString';
    }
    return $ref.endsWith('.Time') || $ref.endsWith('.MicroTime') ? 'time' : undefined;
  }
}

/** Without the descriptions, which no case needs. */
export async function definitionsOf(server: ApiClient): Promise<Readonly<Record<string, Schema>>> {
  const { body } = await server.send({ method: 'GET', path: '/openapi/v2' });
  const isDescription = (key: string, value: unknown) => key === 'description' && typeof value === 'string';
  return JSON.parse(body.toString(), (key, value) => (isDescription(key, value) ? undefined : value)).definitions;
}
