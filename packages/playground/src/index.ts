export { checkCourse } from './check/check-course.ts';
export { diskFolder } from './course/disk-folder.ts';
export { readAlone, readCourse } from './course/read-course.ts';
export { pageWithCourse, SITE_MARKER, siteFileOf } from './course/site.ts';
export { partFragment } from './link/part-link.ts';
export { replayLink } from './run/replay.ts';
