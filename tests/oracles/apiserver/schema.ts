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

/** The fields that both servers know. A field that only one has is a difference between versions, and is ignored. */
export class Schemas {
  readonly #official: Readonly<Record<string, Schema>>;
  readonly #wherry: Readonly<Record<string, Schema>>;
  readonly #kinds = new Map<string, string>();

  static async read({
    official,
    wherry,
  }: {
    readonly official: ApiClient;
    readonly wherry: ApiClient;
  }): Promise<Schemas> {
    return new Schemas(await definitionsOf(official), await definitionsOf(wherry));
  }

  private constructor(official: Readonly<Record<string, Schema>>, wherry: Readonly<Record<string, Schema>>) {
    this.#official = official;
    this.#wherry = wherry;
    for (const [name, schema] of Object.entries(official)) {
      for (const { group, version, kind } of schema['x-kubernetes-group-version-kind'] ?? []) {
        this.#kinds.set(`${group === '' ? version : `${group}/${version}`} ${kind}`, name);
      }
    }
  }

  ofKind(apiVersion: string, kind: string): Schema {
    const name = this.#kinds.get(`${apiVersion} ${kind}`);
    if (name === undefined) throw new Error(`The official server knows no ${apiVersion} ${kind}`);
    return { $ref: `#/definitions/${name}` };
  }

  /** Follows a reference; fields that Wherry does not have are left out. */
  resolve(schema: Schema): Schema {
    if (schema.$ref === undefined) return schema;
    const name = schema.$ref.slice('#/definitions/'.length);
    const found = this.#official[name] ?? {};
    const ours = this.#wherry[name]?.properties;
    if (found.properties === undefined || ours === undefined) return found;
    const shared = Object.entries(found.properties).filter(([field]) => field in ours);
    return { ...found, properties: Object.fromEntries(shared) };
  }

  /** The format of a value that has a special string form. */
  static formOf(schema: Schema): 'quantity' | 'intOrString' | 'time' | undefined {
    const { $ref = '' } = schema;
    if (schema['x-kubernetes-int-or-string'] === true) return 'intOrString';
    if ($ref.endsWith('.Quantity')) return 'quantity';
    if ($ref.endsWith('.IntOrString')) return 'intOrString';
    return $ref.endsWith('.Time') || $ref.endsWith('.MicroTime') ? 'time' : undefined;
  }
}

async function definitionsOf(server: ApiClient): Promise<Readonly<Record<string, Schema>>> {
  const { body } = await server.send({ method: 'GET', path: '/openapi/v2' });
  return (JSON.parse(body.toString()) as { readonly definitions: Readonly<Record<string, Schema>> }).definitions;
}
