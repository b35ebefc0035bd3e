// Upstream: k8s.io/kubectl/pkg/cmd/explain/explain.go.
import { ownValue } from '@wherry/formats';
import type { Context } from '../../command-line/context.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { sortedEntries } from '../../describers/outline.ts';
import { CommandError } from '../../errors/command-error.ts';
import type { DiscoveredResource } from '../../session/discovery.ts';
import { type Session, withSession } from '../../session/session.ts';
import { wrap } from '../../terminal/wrap.ts';
import type { ExplainFlags } from './command.ts';
import { OpenApi, type OpenApiSchema } from './open-api.ts';

/** Line width of descriptions, including their indentation. */
const WIDTH = 80;

export function explain(context: Context, text: string, flags: ExplainFlags): Promise<void> {
  const depthMax = parseInteger('--max-depth', flags.maxDepth);
  if (depthMax < 0) {
    throw new CommandError('--max-depth must be non-negative');
  }
  if (depthMax > 0 && flags.recursive !== true) {
    throw new CommandError('--max-depth requires --recursive');
  }
  const levels = flags.recursive === true ? depthMax || Number.POSITIVE_INFINITY : undefined;
  return withSession(context, flags, async (session) => {
    // The type may have its group, as in `deployments.apps.spec`.
    const groups = (await session.discovery.all()).map(({ group }) => group).sort((a, b) => b.length - a.length);
    const [name = '', ...rest] = text.split('.');
    const group = groups.find((one) => one !== '' && `${rest.join('.')}.`.startsWith(`${one}.`));
    const type = group === undefined ? name : `${name}.${group}`;
    const fields = group === undefined ? rest : rest.slice(group.split('.').length);
    const resource = await findResource(session, type, flags.apiVersion);
    const api = await OpenApi.load(session, resource);
    const root = api.ofKind(resource);
    if (root === undefined) {
      throw new CommandError(
        `couldn't find resource for "${resource.group}/${resource.version}, Kind=${resource.kind}"`,
      );
    }
    const lines = [
      ...(resource.group === '' ? [] : [`GROUP:      ${resource.group}`]),
      `KIND:       ${resource.kind}`,
      `VERSION:    ${resource.version}`,
      '',
    ];
    context.terminal.out(lines.join('\n'));
    const { schema, last } = lookUpField(api, root, fields);
    context.terminal.out(formatSchema(api, schema, last, levels).join('\n'));
  });
}

async function findResource(
  session: Session,
  type: string,
  apiVersion: string | undefined,
): Promise<DiscoveredResource> {
  const resource = await session.discovery.find(type);
  if (apiVersion === undefined) {
    return resource;
  }
  const [group, version] = apiVersion.includes('/') ? apiVersion.split('/') : ['', apiVersion];
  const found = (await session.discovery.all()).find(
    (candidate) => candidate.group === group && candidate.version === version && candidate.kind === resource.kind,
  );
  if (found === undefined) {
    throw new CommandError(`couldn't find resource for "${apiVersion}, Kind=${resource.kind}"`);
  }
  return found;
}

/** The schema at the end of a field path, and the last field's name. */
function lookUpField(
  api: OpenApi,
  root: OpenApiSchema,
  fields: readonly string[],
): { schema: OpenApiSchema; last: string | undefined } {
  let schema = root;
  for (const field of fields) {
    const next = ownValue(api.inner(schema).schema.properties, field);
    if (next === undefined) {
      throw new CommandError(`field "${field}" does not exist`);
    }
    schema = next;
  }
  return { schema, last: fields.at(-1) };
}

/** @param levels of nested fields to list; undefined describes the schema's own */
function formatSchema(
  api: OpenApi,
  schema: OpenApiSchema,
  field: string | undefined,
  levels: number | undefined,
): readonly string[] {
  const inner = api.inner(schema);
  const lines: string[] = [];
  if (field !== undefined) {
    const { enum: values = [] } = inner.schema;
    const enumLines = values.length === 0 ? [''] : ['ENUM:', ...values.map((value) => `    ${enumText(value)}`)];
    lines.push(`FIELD: ${field} <${api.typeName(schema)}>`, ...enumLines, '');
  }
  // The field's own description, then that of its type.
  const descriptions = [...new Set([schema.description, inner.schema.description])].filter(
    (text) => text !== undefined,
  );
  lines.push(
    'DESCRIPTION:',
    ...(descriptions.length === 0
      ? ['    <empty>']
      : [...descriptions.flatMap((description) => wrap(description, '    ', WIDTH)), '    ']),
  );
  if (inner.schema.properties !== undefined) {
    lines.push('FIELDS:');
    if (levels !== undefined) {
      lines.push(...formatFieldsRecursively(api, inner.schema, '  ', new Set([inner.name]), levels));
    } else {
      lines.push(...formatFields(api, inner.schema));
    }
  }
  return [...lines, ''];
}

function formatFields(api: OpenApi, { properties = {}, required = [] }: OpenApiSchema): readonly string[] {
  return sortedEntries(properties).flatMap(([name, schema]) => {
    const description = schema.description ?? api.resolve(schema).schema.description;
    return [
      fieldLine(api, name, schema, required, '  '),
      ...enumLine(schema, '  '),
      ...(description === undefined ? ['    <no description>'] : wrap(description, '    ', WIDTH)),
      '',
    ];
  });
}

/** @param seen the enclosing types, so that a recursive type is not expanded again */
function formatFieldsRecursively(
  api: OpenApi,
  { properties = {}, required = [] }: OpenApiSchema,
  indent: string,
  seen: ReadonlySet<string | undefined>,
  levels: number,
): readonly string[] {
  return sortedEntries(properties).flatMap(([name, schema]) => {
    const inner = api.inner(schema);
    const isRecursion = inner.name !== undefined && seen.has(inner.name);
    return [
      fieldLine(api, name, schema, required, indent),
      ...enumLine(schema, indent),
      ...(isRecursion || levels === 1
        ? []
        : formatFieldsRecursively(api, inner.schema, `${indent}  `, new Set([...seen, inner.name]), levels - 1)),
    ];
  });
}

function fieldLine(
  api: OpenApi,
  name: string,
  schema: OpenApiSchema,
  required: readonly string[],
  indent: string,
): string {
  return `${indent}${name}\t<${api.typeName(schema)}>${required.includes(name) ? ' -required-' : ''}`;
}

function enumLine({ enum: values = [] }: OpenApiSchema, indent: string): readonly string[] {
  return values.length === 0 ? [] : [`${indent}enum: ${values.map(enumText).join(', ')}`];
}

const enumText = (value: unknown): string => (value === '' ? '""' : String(value));
