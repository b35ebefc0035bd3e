import { CommandError } from '../errors/command-error.ts';
import type { Files } from './machine.ts';

/** A parsed --output. Tables are rendered by the server, all other formats by the client. */
export type OutputFormat =
  | { readonly kind: 'table'; readonly wide: boolean }
  | { readonly kind: 'name' }
  | { readonly kind: 'json' | 'yaml' | 'kyaml' }
  | { readonly kind: 'jsonpath' | 'jsonpath-as-json'; readonly template: string }
  | { readonly kind: 'go-template'; readonly fill: (document: object) => string }
  | {
      readonly kind: 'custom-columns';
      readonly columns: readonly { readonly heading: string; readonly path: string }[];
    };

const NO_TEMPLATE = 'template format specified but no template given';
const ALLOWED_FORMATS =
  'custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,templatefile,wide,yaml';

/** Whether the format reads a file or runs a program. `withSession` checks these, and the parser of flags the others. */
export const needsFiles = (text = ''): boolean =>
  /^((go-)?template=.|(templatefile|(go-template|jsonpath|custom-columns)-file)(=|$))/s.test(text);

/** @throws CommandError for an unknown format, listing the allowed ones */
export function parseOutput(text: string | undefined, files: Files): OutputFormat {
  if (text === undefined || !needsFiles(text)) {
    return parsePlainOutput(text);
  }
  const [format, argument] = splitFormat(text);
  const content = format.endsWith('file') ? files.readFile(argument).toString('utf8') : argument;
  if (format === 'jsonpath-file') {
    return { kind: 'jsonpath', template: content };
  }
  if (format === 'custom-columns-file') {
    return { kind: 'custom-columns', columns: parseColumnsFile(content) };
  }
  return { kind: 'go-template', fill: files.goTemplate(content) };
}

/** Validates the formats that need no files. */
export function checkOutput(text: string | undefined): void {
  if (!needsFiles(text)) {
    parsePlainOutput(text);
  }
}

function parsePlainOutput(text: string | undefined): OutputFormat {
  if (text === undefined || text === '') {
    return { kind: 'table', wide: false };
  }
  if (text === 'wide') {
    return { kind: 'table', wide: true };
  }
  const kind = text.toLowerCase();
  if (kind === 'json' || kind === 'yaml' || kind === 'kyaml' || kind === 'name') {
    return { kind };
  }
  const [format, argument] = splitFormat(text);
  switch (format) {
    case 'jsonpath':
    case 'jsonpath-as-json':
      if (argument === '') {
        throw new CommandError(NO_TEMPLATE);
      }
      return { kind: format, template: argument };
    case 'go-template':
    case 'template':
      throw new CommandError(NO_TEMPLATE);
    case 'custom-columns':
      return { kind: format, columns: parseColumns(argument) };
    default:
      throw new CommandError(
        `unable to match a printer suitable for the output format "${format}", allowed formats are: ${ALLOWED_FORMATS}`,
      );
  }
}

function splitFormat(text: string): readonly [format: string, argument: string] {
  const equals = text.indexOf('=');
  return equals === -1 ? [text, ''] : [text.slice(0, equals), text.slice(equals + 1)];
}

function parseColumns(text: string) {
  if (text === '') {
    throw new CommandError('custom-columns format specified but no custom columns given');
  }
  return text.split(',').map((column) => {
    const colon = column.indexOf(':');
    if (colon === -1) {
      throw new CommandError(`unexpected custom-columns spec: ${column}, expected <header>:<json-path-expr>`);
    }
    return { heading: column.slice(0, colon), path: column.slice(colon + 1) };
  });
}

/** The file has a line of headers followed by a line of paths. */
function parseColumnsFile(text: string) {
  const [headings = [], paths = []] = text.split('\n').map((line) => line.trim().split(/\s+/));
  if (headings.length !== paths.length) {
    throw new CommandError(
      `number of headers (${headings.length}) and field specifications (${paths.length}) don't match`,
    );
  }
  return headings.map((heading, index) => ({ heading, path: paths[index] ?? '' }));
}
