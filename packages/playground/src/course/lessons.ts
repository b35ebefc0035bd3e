import { text } from '#built/course/course';
import type { Course } from './course.ts';

export const builtInCourse: Course = JSON.parse(text);
export const { lessons, challenges: challengeCatalog } = builtInCourse;
