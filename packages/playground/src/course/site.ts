// The static site: the playground's page, and the manual below it.
import { COURSE_ELEMENT_ID, type ForeignCourse } from './course.ts';

/** Marks a folder as a site. */
export const SITE_MARKER = 'wherry-version.txt';

/** Where the site has a file or folder of the repository. */
export function siteFileOf(path: string): string {
  // docs/README.md is the index.
  if (path === 'README.md') {
    return 'docs/about.html';
  }
  const inDocs = `docs/${path.replace(/^docs\//, '')}`;
  if (path.endsWith('.md')) {
    return inDocs.replace(/\bREADME\.md$/, 'index.md').replace(/md$/, 'html');
  }
  return isPicture(path) ? inDocs : `docs/source/${path}.html`;
}

export const isPicture = (path: string): boolean => /\.(png|jpg|gif|webp|svg)$/.test(path);

/** The playground's index.html with a teacher's course in it, since the page may make no request for one. */
export function pageWithCourse(html: string, course: ForeignCourse): string {
  // Without a "<", no text can end the element.
  const json = JSON.stringify(course).replaceAll('<', '\\u003c');
  const element = `<script type="application/json" id="${COURSE_ELEMENT_ID}">${json}</script>\n`;
  return html.replace('</head>', (end) => element + end);
}
