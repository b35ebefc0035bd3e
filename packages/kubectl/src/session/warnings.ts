import { textOfHeader } from '@wherry/formats';

/** Parses a response's Warning headers, each a comma-separated list of `299 - "text"`. */
export function parseWarnings(header: string | readonly string[] | undefined): readonly string[] {
  const lines = header === undefined ? [] : typeof header === 'string' ? [header] : header;
  return lines.flatMap((line) =>
    [...textOfHeader(line).matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)].map(([, text = '']) =>
      text.replace(/\\(.)/g, '$1'),
    ),
  );
}
