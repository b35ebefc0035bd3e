import { CommandError } from '../errors/command-error.ts';
import { readFlagFile } from './read-file.ts';

/** A parsed --output. Tables are rendered by the server, all other formats by the client. */
export type OutputFormat =
  | { readonly kind: 'table'; readonly wide: boolean }
  | { readonly kind: 'name' }
  | { readonly kind: 'json' | 'yaml' }
  | { readonly kind: 'jsonpath' | 'jsonpath-as-json' | 'go-template'; readonly template: string }
  | {
      readonly kind: 'custom-columns';
      readonly columns: readonly { readonly heading: string; readonly path: string }[];
    };

const ALLOWED_FORMATS =
  'custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,wide,yaml';

/** @throws CommandError for an unknown format, listing the allowed ones */
export function parseOutput(text: string | undefined): OutputFormat {
  if (text === undefined || text === '') return { kind: 'table', wide: false };
  if (text === 'wide') return { kind: 'table', wide: true };
  const kind = text.toLowerCase();
  if (kind === 'json' || kind === 'yaml' || kind === 'name') return { kind };
  const equals = text.indexOf('=');
  const [format, argument] = equals === -1 ? [text, ''] : [text.slice(0, equals), text.slice(equals + 1)];
  switch (format) {
    case 'jsonpath':
    case 'jsonpath-as-json':
    case 'go-template':
    case 'template':
      if (argument === '') throw new CommandError(`template format specified but no template given`);
      return { kind: format === 'template' ? 'go-template' : format, template: argument };
    case 'jsonpath-file':
      return { kind: 'jsonpath', template: readTemplate(argument) };
    case 'go-template-file':
    case 'templatefile':
      return { kind: 'go-template', template: readTemplate(argument) };
    case 'custom-columns':
      return { kind: format, columns: parseColumns(argument) };
    case 'custom-columns-file':
      return { kind: 'custom-columns', columns: parseColumnsFile(readTemplate(argument)) };
    default:
      throw new CommandError(
        `unable to match a printer suitable for the output format "${format}", allowed formats are: ${ALLOWED_FORMATS}`,
      );
  }
}

const readTemplate = (path: string): string => readFlagFile(path).toString('utf8');

function parseColumns(text: string) {
  if (text === '') throw new CommandError('custom-columns format specified but no custom columns given');
  return text.split(',').map((column) => {
    const colon = column.indexOf(':');
    if (colon < 1)
      throw new CommandError(`unexpected custom-columns spec: ${column}, expected <header>:<json-path-expr>`);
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
