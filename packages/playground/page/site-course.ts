// A teacher's course, as far as the page needs it before the tab Course is loaded.
import { COURSE_ELEMENT_ID, type ForeignCourse } from '../src/course/course.ts';
import { namedScene } from '../src/link/link.ts';
import type { Scene } from '../src/protocol/recording.ts';

/** Undefined on a site that has only the built-in course. */
export const siteCourse: ForeignCourse | undefined = readSiteCourse();

function readSiteCourse(): ForeignCourse | undefined {
  const json = document.getElementById(COURSE_ELEMENT_ID)?.textContent;
  if (!json) {
    return undefined;
  }
  const course: ForeignCourse = JSON.parse(json);
  // The sites of one host share the browser's storage.
  return { ...course, id: `${course.id}:${new URL('.', location.href).pathname}` };
}

/**
 * The course that goes with a scene; undefined for the built-in one.
 * @param linked the lesson or challenge that the scene holds
 * @param before that of the scene before, whose editor an experiment of the student's is from
 */
export function courseOf(
  scene: Scene,
  linked: ForeignCourse | undefined,
  before: ForeignCourse | undefined,
): ForeignCourse | undefined {
  if (scene.kind === 'course' || scene.kind === 'application') {
    return linked ?? siteCourse;
  }
  return scene.kind === 'experiment' && scene.asLesson === undefined ? before : undefined;
}

const firstFile = (siteCourse?.lessons[0] ?? siteCourse?.challenges[0])?.file;

/** Where "Begin the course" leads. */
export const firstScene: Scene =
  firstFile === undefined ? namedScene('experiment', 'pod-deleted') : { kind: 'course', file: firstFile };

export const sceneOf = (course: ForeignCourse, file: string): Scene =>
  course === siteCourse ? { kind: 'course', file } : { kind: 'course', file, files: course.files };
