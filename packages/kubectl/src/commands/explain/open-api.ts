import { CommandError } from '../../errors/command-error.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import { getJson } from '../../session/get-json.ts';
import type { Session } from '../../session/session.ts';

/** The parts of an OpenAPI schema that `explain` uses. */
export interface OpenApiSchema {
  readonly type?: string;
  readonly format?: string;
  readonly description?: string;
  readonly $ref?: string;
  readonly allOf?: readonly OpenApiSchema[];
  readonly properties?: Readonly<Record<string, OpenApiSchema>>;
  readonly items?: OpenApiSchema;
  readonly additionalProperties?: OpenApiSchema | boolean;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string;
    readonly version: string;
    readonly kind: string;
  }[];
}

/** The OpenAPI v3 schemas of one group version. */
export class OpenApi {
  readonly #schemas: Readonly<Record<string, OpenApiSchema>>;

  private constructor(schemas: Readonly<Record<string, OpenApiSchema>>) {
    this.#schemas = schemas;
  }

  static async load(session: Session, { group, version }: DiscoveredResource): Promise<OpenApi> {
    const index = await getJson<{ readonly paths?: Readonly<Record<string, { readonly serverRelativeURL: string }>> }>(
      session.client,
      '/openapi/v3',
    );
    const path = group === '' ? `api/${version}` : `apis/${group}/${version}`;
    const url = index.paths?.[path]?.serverRelativeURL;
    if (url === undefined) {
      throw new CommandError(`couldn't find resource for "${path}": the server has no OpenAPI document for it`);
    }
    const document = await getJson<{
      readonly components?: { readonly schemas?: Readonly<Record<string, OpenApiSchema>> };
    }>(session.client, url);
    return new OpenApi(document.components?.schemas ?? {});
  }

  ofKind({ group, version, kind }: DiscoveredResource): OpenApiSchema | undefined {
    return Object.values(this.#schemas).find((schema) =>
      schema['x-kubernetes-group-version-kind']?.some(
        (gvk) => gvk.group === group && gvk.version === version && gvk.kind === kind,
      ),
    );
  }

  /** Follows a `$ref`, and returns the target with its short name. */
  resolve(schema: OpenApiSchema): { readonly schema: OpenApiSchema; readonly name: string | undefined } {
    const reference = schema.$ref ?? (schema.allOf?.length === 1 ? schema.allOf[0]?.$ref : undefined);
    if (reference === undefined) {
      return { schema, name: undefined };
    }
    const full = reference.split('/').at(-1) ?? '';
    const found = this.#schemas[full];
    if (found === undefined) {
      throw new CommandError(`the server's OpenAPI document lacks ${full}`);
    }
    return { schema: found, name: full.split('.').at(-1) };
  }

  /** The schema that has a field's subfields: for a list or map, that of its items. */
  inner(schema: OpenApiSchema): { readonly schema: OpenApiSchema; readonly name: string | undefined } {
    const resolved = this.resolve(schema);
    if (resolved.name !== undefined) {
      return resolved;
    }
    const { items, additionalProperties } = schema;
    if (items !== undefined) {
      return this.inner(items);
    }
    if (typeof additionalProperties === 'object') {
      return this.inner(additionalProperties);
    }
    return resolved;
  }

  /** A field's type as kubectl prints it: `string`, `[]Container`, `map[string]Quantity`. */
  typeName(schema: OpenApiSchema): string {
    const { name, schema: resolved } = this.resolve(schema);
    // A named scalar, such as Time, is shown as its underlying type.
    const isScalar = resolved.type !== undefined && resolved.type !== 'object' && resolved.type !== 'array';
    if (name !== undefined) {
      return isScalar ? (resolved.type ?? name) : name;
    }
    if (schema.items !== undefined) {
      return `[]${this.typeName(schema.items)}`;
    }
    if (typeof schema.additionalProperties === 'object') {
      return `map[string]${this.typeName(schema.additionalProperties)}`;
    }
    return schema.type === undefined ? 'Object' : schema.type === 'object' ? 'Object' : schema.type;
  }
}
