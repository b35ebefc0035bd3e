import type { Lesson } from './lesson.ts';
import { text } from './lessons.build-time.ts';

export const lessons: readonly Lesson[] = JSON.parse(text);
