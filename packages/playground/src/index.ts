// A simulated cluster in a browser tab, with a terminal, an editor and the course.
//
// The problem. A student wants to go back in time, and to send a run to someone else. But a cluster's state is in
// closures and promises, which cannot be copied.
//
// The idea. A run is recorded as its seed and the user's actions with their times. Going back, reloading and opening a
// link all replay that recording in a new Worker.
//
// The invariant. One version of Wherry gives the same run for the same recording. Looking at the cluster is no action,
// and changes nothing.

export { checkCourse } from './check/check-course.ts';
export { diskFolder } from './course/disk-folder.ts';
export { readAlone, readCourse } from './course/read-course.ts';
export { pageWithCourse, SITE_MARKER, siteFileOf } from './course/site.ts';
export { partFragment } from './link/part-link.ts';
export { replayLink } from './run/replay.ts';
