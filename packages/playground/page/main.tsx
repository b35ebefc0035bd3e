import { Console } from '@wherry/console/page';
import { type ComponentType, render } from 'preact';
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Action } from '../src/protocol/recording.ts';
import type { RunStatus } from '../src/protocol/status.ts';
import { type Layout, LayoutContext, type Playground, PlaygroundContext } from './context.ts';
import { Deselect, FollowFaults, LeavePast, type Pane, panes, useDrop, useEditing } from './effects.ts';
import { readText } from './files.ts';
import { Caption, ElectionGuide, Hint } from './guide.tsx';
import { MessageDots, MessageList } from './messages.tsx';
import { Splash, StartProgress, TimeNotice, ToastNotice } from './notices.tsx';
import { Session } from './session.ts';
import { HeaderButtons, Report } from './share.tsx';
import { siteCourse } from './site-course.ts';
import { TimeControls } from './time-controls.tsx';
import '@xterm/xterm/css/xterm.css';
import './playground.css';

const VIEW_EVERY_MS = 250;

if (siteCourse?.title !== undefined) {
  document.title = siteCourse.title;
}

const session = new Session();
session.followHistory();
// This event comes as soon as the fragment changes. By the time of `hashchange`, the run may have written its own link there.
addEventListener('popstate', () => session.followHistory());

/** A component whose code is loaded when it is first wanted. */
function lazy<Props extends object>(load: () => Promise<{ default: ComponentType<Props> }>) {
  return function Lazy({ isWanted, ...props }: Props & { isWanted: boolean }) {
    const [loaded, setLoaded] = useState<{ default: ComponentType<Props> }>();
    useEffect(() => {
      if (isWanted) {
        void load().then(setLoaded, session.complain);
      }
    }, [isWanted]);
    return loaded === undefined ? <p class="soft">Loading…</p> : <loaded.default {...(props as unknown as Props)} />;
  };
}
const Course = lazy(() => import('./course.tsx'));
const Editor = lazy(() => import('./editor.tsx'));
const Terminal = lazy(() => import('./terminal.tsx'));

function App() {
  const [, redraw] = useState({});
  // Each request for a tab is a new object, also for the tab that is shown, so that `Deselect` notices it.
  const [tab, setTab] = useState({ name: 'Course' });
  const [pane, setPane] = useState<Pane>(siteCourse === undefined ? 'Map' : 'Panel');
  const [isWide, setWide] = useState(false);
  const [chosenFile, edit] = useState('echo.yaml');
  const { texts } = session.files;
  // Another course has other files.
  const file = texts.has(chosenFile) ? chosenFile : ([...texts.keys()][0] ?? '');
  const [message, openMessage] = useState<number>();
  const [report, setReport] = useState<string>();
  const { status, start, toast, course, changes, moves, newRuns, linkedFile, complain } = session;
  useEffect(() => {
    session.listeners.add(() => redraw({}));
    redraw({});
  }, []);
  // A new cluster lacks what was selected in the old one. Asking for the same tab again closes the inspector.
  useEffect(() => {
    if (newRuns > 0) {
      setTab(({ name }) => ({ name }));
    }
  }, [newRuns]);
  useEffect(() => {
    if (linkedFile !== undefined) {
      edit(linkedFile);
    }
  }, [linkedFile]);

  const showTab = (name: string) => setTab({ name });
  const isEditing = status?.editing !== undefined && status.phase === 'ready';
  useEditing(isEditing, tab.name, showTab, setPane, () => session.focusTerminal());
  useEffect(() => {
    if (isWide) {
      document.querySelector('.map .node')?.closest('section')?.scrollIntoView({ block: 'start' });
    }
  }, [isWide]);
  const type = (keys: string) => {
    setPane('Terminal');
    requestAnimationFrame(() => session.type(keys));
  };
  const addFiles = async (files: readonly File[]) => {
    for (const each of files) {
      try {
        const text = await readText(each);
        edit(session.files.add(each.name, text));
      } catch (error) {
        complain(error);
      }
    }
    showTab('Editor');
    setPane('Panel');
  };
  const enter = (line: string) => {
    setPane('Terminal');
    requestAnimationFrame(() => session.enter(line));
  };
  const layout = useMemo<Layout>(
    () => ({ session, showTab, file, edit, addFiles, enter, message, openMessage }),
    [file, message],
  );
  const openReport = () => {
    void session.call('report').then(setReport, complain);
  };
  const controls = useMemo<Omit<Playground, 'status' | 'start' | 'toast' | 'course'>>(
    () => ({
      open: (scene) => session.open(scene),
      act: actOnce,
      pause: () => {
        void session.call('pause').catch(complain);
      },
      play: () => {
        void session.call('play').catch(complain);
      },
      type,
      showPane: setPane,
      openReport,
    }),
    [],
  );
  const backend = useMemo(() => ({ request, openReport, isStarting: () => session.status?.phase !== 'ready' }), []);
  const isRunning = status !== undefined;
  const isStarting = start !== undefined;
  // The status changes ten times a second. Only the parts that use it are drawn again.
  const page = useMemo(
    () => (
      <Console
        backend={backend}
        title="playground"
        hint={<Hint />}
        guide={
          <>
            <ElectionGuide />
            <Caption />
          </>
        }
        subject={status?.subject?.length === 0 ? undefined : status?.subject}
        standIn={isStarting && <StartProgress />}
        toasts={<ToastNotice />}
        live={<TimeNotice />}
        everyMs={VIEW_EVERY_MS}
        refresh={changes}
        header={<HeaderButtons />}
        overlay={<MessageDots />}
        tab={tab.name}
        onTab={showTab}
        tabs={{
          Course: <Course isWanted />,
          Editor: <Editor isWanted={tab.name === 'Editor'} />,
          Messages: <MessageList />,
        }}
        dock={
          <section class="terminal" aria-label="Terminal">
            <Terminal isWanted session={session} />
            <button type="button" class="action widen" onClick={() => setWide(!isWide)}>
              {isWide ? 'Smaller' : 'Larger'}
            </button>
          </section>
        }
        footer={
          <>
            <TimeControls />
            <Deselect on={tab} />
            <LeavePast on={moves} />
            <FollowFaults />
            <PaneButtons shown={pane} tab={tab.name} show={setPane} />
          </>
        }
      />
    ),
    [changes, moves, tab, pane, isWide, isStarting],
  );
  useDrop(addFiles);
  const isLessonRunning = status?.subject && status.experiment && status.experiment.outcome === undefined;
  return (
    <LayoutContext.Provider value={layout}>
      <PlaygroundContext.Provider value={{ ...controls, status: status as RunStatus, start, toast, course }}>
        <div
          class={`playground shows-${pane.toLowerCase()} ${isWide ? 'wide' : ''} ${session.isTerminalUsed ? '' : 'idle-terminal'} ${status?.speed === 0 ? 'paused' : ''} ${isLessonRunning ? 'lesson-runs' : ''}`}
        >
          {isRunning ? page : <Splash session={session} />}
        </div>
        {report !== undefined && <Report html={report} onClose={() => setReport(undefined)} />}
      </PlaygroundContext.Provider>
    </LayoutContext.Provider>
  );
}

/** The panel's button has the name of its tab. */
function PaneButtons({ shown, tab, show }: { shown: Pane; tab: string; show: (pane: Pane) => void }) {
  return (
    <div class="panes">
      {panes.map((name) => (
        <button key={name} type="button" class="action" aria-pressed={name === shown} onClick={() => show(name)}>
          {name === 'Panel' ? tab : name}
        </button>
      ))}
    </div>
  );
}

/** The second click of a double click comes before the page has heard of the first one's effect. */
const underWay = new Set<Action['kind']>();

async function actOnce(action: Action): Promise<void> {
  if (underWay.has(action.kind)) {
    return;
  }
  underWay.add(action.kind);
  await session.act(action).catch(session.complain);
  underWay.delete(action.kind);
}

/** Answers the console's requests. An experiment that needs a cluster of its own replaces this one. */
async function request<T>(path: string, body?: object): Promise<T> {
  if (body === undefined) {
    return (await session.call('get', path)) as T;
  }
  const { name = '', here } = body as { readonly name?: string; readonly here?: boolean };
  if (path !== 'run' || here) {
    return (await session.act({ kind: 'console', path, body })) as T;
  }
  const isOpen = await session.open({ kind: 'experiment', name });
  if (!isOpen) {
    return false as T;
  }
  return (await session.act({ kind: 'experiment' })) as T;
}

// index.html has a splash screen for the time in which this script loads.
document.querySelector('.splash')?.remove();
render(<App />, document.body);
