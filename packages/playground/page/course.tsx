import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ForeignCourse } from '../src/course/course.ts';
import { noProgress, type Progress, parseProgress } from '../src/course/progress.ts';
import { useLayout, usePlayground } from './context.ts';
import { ChallengePage } from './course-challenge.tsx';
import { ChapterPage } from './course-chapter.tsx';
import { LessonPage } from './course-lesson.tsx';
import { CourseList } from './course-list.tsx';
import { type Part, partOf, partsOf } from './course-parts.ts';
import './course.css';

const STORAGE_KEY = 'wherry-course';

export default function Course() {
  const { course } = usePlayground();
  return <CoursePanel key={course?.id} foreign={course} />;
}

/**
 * The list of lessons and challenges, or the one whose scene is running.
 * @param foreign undefined for the built-in course
 */
function CoursePanel({ foreign }: { foreign: ForeignCourse | undefined }) {
  const parts = useMemo(() => partsOf(foreign), []);
  const { status, start: starting, open, showPane } = usePlayground();
  const { chapter, prediction } = useLayout().session;
  const running = partOf(parts, starting?.scene ?? status.scene);
  // Ahead of `running` from a click until the run before has been kept.
  const [part, setPart] = useState(running);
  const [showsList, setShowsList] = useState(false);
  const [attempt, setAttempt] = useState(0);
  const { progress, change, isKept } = useProgress(foreign ? `${STORAGE_KEY}:${foreign.id}` : STORAGE_KEY);
  useEffect(() => {
    setPart(running);
    setShowsList(false);
    if (running !== undefined) {
      showPane('Panel');
    }
  }, [running, chapter]);

  useEffect(() => {
    if (status.achievedUs === undefined || status.phase !== 'ready' || running === undefined) {
      return;
    }
    const { key, lesson } = running;
    if (lesson === undefined) {
      change((old) => ({ ...old, challenges: { ...old.challenges, [key]: 'solved' } }));
    } else if (prediction !== undefined) {
      change((old) => ({
        ...old,
        lessons: { ...old.lessons, [key]: prediction === lesson.right ? 'right' : 'wrong' },
      }));
    }
  }, [status.achievedUs]);

  // Each of these clicks removes its own button, so the focus goes to the heading of what is shown next.
  const root = useRef<HTMLDivElement>(null);
  const [clicks, setClicks] = useState(0);
  useEffect(() => {
    if (clicks === 0) {
      return;
    }
    root.current?.querySelector<HTMLElement>(':scope > :not([hidden]) h2')?.focus({ preventScroll: true });
    root.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }, [clicks]);
  const show = (list: boolean) => {
    setShowsList(list);
    setClicks(clicks + 1);
  };
  const start = (chosen: Part) => {
    void open(chosen.scene).then((isOpen) => {
      if (!isOpen) {
        setPart(running);
      }
    });
    setPart(chosen);
    setAttempt(attempt + 1);
    show(false);
  };

  // A lesson whose answer is known begins anew.
  const isOver = status.experiment?.hasResult === true || status.experiment?.outcome !== undefined;
  const isUnderWay = (chosen: Part) => chosen === running && part === running && !isOver;

  const { key = '', lesson, challenge } = part ?? {};
  const next = part && parts[parts.indexOf(part) + 1];
  const showsChapter = chapter !== undefined && part === undefined && !showsList;
  const common = {
    isRunning: part === running && status.phase !== 'starting',
    next: next && (
      <button type="button" class="action primary next" onClick={() => start(next)}>
        {next.challenge ? 'Next challenge' : 'Next lesson'}: {next.title}
      </button>
    ),
  };
  return (
    <div class="course" ref={root}>
      <div class="top" />
      {showsChapter && <ChapterPage name={chapter} showList={() => show(true)} />}
      {(showsList || (part === undefined && !showsChapter)) && (
        <CourseList
          foreign={foreign}
          parts={parts}
          progress={progress}
          isKept={isKept}
          current={part}
          choose={(chosen) => (isUnderWay(chosen) ? show(false) : start(chosen))}
          reset={() => change(() => noProgress)}
        />
      )}
      {/* It stays mounted behind the list, so that its hints stay open. */}
      {part && (
        <article key={`${key} ${attempt}`} hidden={showsList}>
          <div class="buttons">
            <button type="button" class="action" onClick={() => show(true)}>
              All lessons and challenges
            </button>
            <button type="button" class="action" onClick={() => start(part)}>
              Start again
            </button>
          </div>
          <h2 tabIndex={-1}>{part.title}</h2>
          {lesson && <LessonPage {...common} lesson={lesson} />}
          {challenge && <ChallengePage {...common} challenge={challenge} />}
        </article>
      )}
    </div>
  );
}

/** Without storage the progress lasts as long as the page, and `isKept` is false. */
function useProgress(storageKey: string) {
  const load = (fallback: Progress) => {
    try {
      return { progress: parseProgress(localStorage.getItem(storageKey)), isKept: true };
    } catch {
      return { progress: fallback, isKept: false };
    }
  };
  const [state, setState] = useState(() => load(noProgress));
  const change = (update: (old: Progress) => Progress) => {
    // Read again, because another tab may have added to it.
    const progress = update(state.isKept ? load(state.progress).progress : state.progress);
    try {
      localStorage.setItem(storageKey, JSON.stringify(progress));
      setState({ progress, isKept: true });
    } catch {
      setState({ progress, isKept: false });
    }
  };
  return { ...state, change };
}
