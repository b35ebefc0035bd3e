import type { ApiObject } from '@wherry/api';
import { toYaml, withoutManagedFields } from '@wherry/client';
import { goJson, goText } from '@wherry/formats';
import type { OutputFormat } from '../command-line/output-format.ts';
import type { DiscoveredResource } from '../session/discovery.ts';
import { escapeControls } from '../terminal/escape.ts';
import { alignColumns } from './columns.ts';
import { fillTemplate, templateResults, valuesAt } from './json-path.ts';
import { toKyaml } from './kyaml.ts';

export { type OutputFormat, parseOutput } from '../command-line/output-format.ts';
export { toYaml };

/** Returns a name such as `pod/web` or `deployment.apps/web`. */
export function displayName(resource: DiscoveredResource, name: string): string {
  return `${qualifiedName(resource)}/${escapeControls(name)}`;
}

/** `pod`, `deployment.apps`: a resource's name in messages. */
export function qualifiedName(resource: DiscoveredResource): string {
  return `${resource.kind.toLowerCase()}${resource.group === '' ? '' : `.${resource.group}`}`;
}

export interface PrintedObject {
  readonly resource: DiscoveredResource;
  readonly object: ApiObject;
}

/**
 * Formats objects in any output format except table.
 * @param single one object was requested by name, so it is not wrapped in a List
 */
export function printObjects(
  format: Exclude<OutputFormat, { readonly kind: 'table' }>,
  objects: readonly PrintedObject[],
  single: boolean,
  options: { readonly managedFields?: boolean; readonly headers?: boolean } = {},
): string {
  if (format.kind === 'name') {
    return objects.map(({ resource, object }) => `${displayName(resource, object.metadata?.name ?? '')}\n`).join('');
  }
  const isWhole = options.managedFields === true || !['json', 'yaml', 'kyaml'].includes(format.kind);
  const shown = objects.map(({ object }) => (isWhole ? object : withoutManagedFields(object)));
  if (format.kind === 'custom-columns') {
    const rows = shown.map((object) =>
      format.columns.map(({ path }) => valuesAt(path, object).map(goText).join(',') || '<none>'),
    );
    const heading = options.headers === false ? [] : [format.columns.map((column) => column.heading)];
    return alignColumns([...heading, ...rows])
      .map((line) => `${line}\n`)
      .join('');
  }
  return printDocument(
    format,
    single ? shown[0] : { apiVersion: 'v1', items: shown, kind: 'List', metadata: { resourceVersion: '' } },
  );
}

export function printDocument(
  format: Exclude<OutputFormat, { readonly kind: 'table' | 'name' | 'custom-columns' }>,
  document: object | undefined,
): string {
  switch (format.kind) {
    case 'json':
      return `${goJson(document, 4)}\n`;
    case 'yaml':
      return toYaml(document);
    case 'kyaml':
      return toKyaml(document);
    case 'go-template':
      return format.fill(document ?? {});
    case 'jsonpath':
      return fillTemplate(format.template, document);
    case 'jsonpath-as-json':
      return templateResults(format.template, document)
        .map((values) => `${goJson(values, 4)}\n`)
        .join('');
  }
}
