import { useEffect, useRef, useState } from 'preact/hooks';
import { challengeCatalog } from '../src/course/catalog.ts';
import { lessons } from '../src/course/lessons.ts';
import { noProgress, type Progress, parseProgress } from '../src/course/progress.ts';
import { namedScene } from '../src/link/link.ts';
import type { Scene } from '../src/protocol/recording.ts';
import { useLayout, usePlayground } from './context.ts';
import { ChallengePage } from './course-challenge.tsx';
import { ChapterPage } from './course-chapter.tsx';
import { LessonPage } from './course-lesson.tsx';
import { CourseList } from './course-list.tsx';
import './course.css';

const STORAGE_KEY = 'wherry-course';

interface Part {
  readonly scene: Extract<Scene, { name: string }>;
  readonly title: string;
}

/** The lessons and challenges that can be done here, in order. */
const parts: readonly Part[] = [
  ...lessons.map(({ experiment, title }): Part => ({ scene: namedScene('experiment', experiment), title })),
  ...challengeCatalog
    .filter(({ whyNot }) => whyNot === undefined)
    .map(({ name, title }): Part => ({ scene: namedScene('challenge', name), title })),
];

/** An edited experiment is no lesson. */
function partOf(scene: Scene): Part | undefined {
  if (scene.kind === 'application') return undefined;
  if ('text' in scene && scene.text !== undefined) return undefined;
  return parts.find((part) => part.scene.kind === scene.kind && part.scene.name === scene.name);
}

/** The list of lessons and challenges, or the one whose scene is running. */
export default function Course() {
  const { status, start: starting, open, showPane } = usePlayground();
  const { chapter } = useLayout().session;
  const running = partOf(starting?.scene ?? status.scene);
  // Ahead of `running` from a click until the run before has been kept.
  const [part, setPart] = useState(running);
  const [showsList, setShowsList] = useState(false);
  const [attempt, setAttempt] = useState(0);
  const { progress, change, isKept } = useProgress();
  useEffect(() => {
    setPart(running);
    setShowsList(false);
    if (running !== undefined) showPane('Panel');
  }, [running, chapter]);

  // Each of these clicks removes its own button, so the focus goes to the heading of what is shown next.
  const root = useRef<HTMLDivElement>(null);
  const [clicks, setClicks] = useState(0);
  useEffect(() => {
    if (clicks === 0) return;
    root.current?.querySelector<HTMLElement>(':scope > :not([hidden]) h2')?.focus({ preventScroll: true });
    root.current?.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }, [clicks]);
  const show = (list: boolean) => {
    setShowsList(list);
    setClicks(clicks + 1);
  };
  const start = (scene: Scene) => {
    void open(scene).then((isOpen) => {
      if (!isOpen) setPart(running);
    });
    setPart(partOf(scene));
    setAttempt(attempt + 1);
    show(false);
  };

  // A lesson whose answer is known begins anew.
  const isOver = status.experiment?.hasResult === true || status.experiment?.outcome !== undefined;
  const isUnderWay = (scene: Scene) => partOf(scene) === running && part === running && !isOver;

  const { kind, name = '' } = part?.scene ?? {};
  const lesson = lessons.find(({ experiment }) => kind === 'experiment' && experiment === name);
  const challenge = challengeCatalog.find((each) => kind === 'challenge' && each.name === name);
  const next = part && parts[parts.indexOf(part) + 1];
  const showsChapter = chapter !== undefined && part === undefined && !showsList;
  const common = {
    isRunning: part === running && status.phase !== 'starting',
    next: next && (
      <button type="button" class="action primary next" onClick={() => start(next.scene)}>
        {next.scene.kind === 'challenge' ? 'Next challenge' : 'Next lesson'}: {next.title}
      </button>
    ),
  };
  return (
    <div class="course" ref={root}>
      <div class="top" />
      {showsChapter && <ChapterPage name={chapter} showList={() => show(true)} />}
      {(showsList || (part === undefined && !showsChapter)) && (
        <CourseList
          progress={progress}
          isKept={isKept}
          current={part?.scene}
          choose={(scene) => (isUnderWay(scene) ? show(false) : start(scene))}
          reset={() => change(() => noProgress)}
        />
      )}
      {/* It stays mounted behind the list, so that its result is noted there too. */}
      {part && (
        <article key={`${name} ${attempt}`} hidden={showsList}>
          <div class="buttons">
            <button type="button" class="action" onClick={() => show(true)}>
              All lessons and challenges
            </button>
            <button type="button" class="action" onClick={() => start(part.scene)}>
              Start again
            </button>
          </div>
          <h2 tabIndex={-1}>{part.title}</h2>
          {lesson && (
            <LessonPage
              {...common}
              lesson={lesson}
              onDone={(result) => change((old) => ({ ...old, lessons: { ...old.lessons, [name]: result } }))}
            />
          )}
          {challenge && (
            <ChallengePage
              {...common}
              challenge={challenge}
              onSolved={() => change((old) => ({ ...old, challenges: { ...old.challenges, [name]: 'solved' } }))}
            />
          )}
        </article>
      )}
    </div>
  );
}

/** Without storage the progress lasts as long as the page, and `isKept` is false. */
function useProgress() {
  const load = (fallback: Progress) => {
    try {
      return { progress: parseProgress(localStorage.getItem(STORAGE_KEY)), isKept: true };
    } catch {
      return { progress: fallback, isKept: false };
    }
  };
  const [state, setState] = useState(() => load(noProgress));
  const change = (update: (old: Progress) => Progress) => {
    // Read again, because another tab may have added to it.
    const progress = update(state.isKept ? load(state.progress).progress : state.progress);
    try {
      localStorage.setItem(STORAGE_KEY, JSON.stringify(progress));
      setState({ progress, isKept: true });
    } catch {
      setState({ progress, isKept: false });
    }
  };
  return { ...state, change };
}
