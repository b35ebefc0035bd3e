/** The stylesheet and scripts from packages/lab/page. */
export interface PageAssets {
  readonly css: string;
  /** The scripts, in the order in which they are loaded. */
  readonly scripts: readonly string[];
}

export function page(title: string, body: string, { css, scripts }: PageAssets): string {
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>${escapeHtml(title)}</title>
<style>
${css}</style>
</head>
<body>
${body}
${scripts.map((script) => `<script>\n${script}</script>`).join('\n')}
</body>
</html>
`;
}

/** Escapes text for the content of an element, or for the value of an attribute in double quotes. */
export const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
