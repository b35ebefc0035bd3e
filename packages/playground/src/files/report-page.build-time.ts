// Reads the stylesheet and the scripts of the lab's report. A bundle holds only the result.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const sources = ['page.css', 'plot.css', 'lanes.js', 'load.js', 'scale.js', 'timeline.js', 'report.js'].map(
  (name) => join(import.meta.dirname, '../../../lab/page', name),
);

const [pageCss, plotCss, ...scripts] = sources.map((path) => readFileSync(path, 'utf8'));

/** The text is `PageAssets` as JSON. */
export const text = JSON.stringify({ css: `${pageCss}${plotCss}`, scripts });
