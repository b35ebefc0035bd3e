import { Console, usePage } from '@wherry/console/page';
import { type ComponentChildren, type ComponentType, render } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { RunStatus } from '../src/protocol/status.ts';
import { type Layout, LayoutContext, type Playground, PlaygroundContext, usePlayground } from './context.ts';
import { readText } from './files.ts';
import { ElectionGuide, Hint } from './guide.tsx';
import { MessageDots, MessageList } from './messages.tsx';
import { Session } from './session.ts';
import { HeaderButtons, Report } from './share.tsx';
import { TimeControls } from './time-controls.tsx';
import '@xterm/xterm/css/xterm.css';
import './playground.css';

const VIEW_EVERY_MS = 250;
const TOAST_MS = 10_000;
/** What a phone shows, one at a time. */
const panes = ['Map', 'Panel', 'Terminal'] as const;

const session = new Session();
void session.followLink();
addEventListener('hashchange', () => {
  void session.followLink();
});

/** A component whose code is loaded when it is first wanted. */
function lazy<Props extends object>(load: () => Promise<{ default: ComponentType<Props> }>) {
  return function Lazy({ isWanted, ...props }: Props & { isWanted: boolean }) {
    const [loaded, setLoaded] = useState<{ default: ComponentType<Props> }>();
    useEffect(() => {
      if (isWanted) void load().then(setLoaded, session.complain);
    }, [isWanted]);
    return loaded === undefined ? <p class="soft">Loading…</p> : <loaded.default {...(props as unknown as Props)} />;
  };
}
const Course = lazy(() => import('./course.tsx'));
const Editor = lazy(() => import('./editor.tsx'));
const Terminal = lazy(() => import('./terminal.tsx'));

/** Says why the cluster does not move as usual. */
function TimeNotice() {
  const { phase, speed, nowUs, isCommandRunning, isSkipping } = usePlayground().status;
  const paused = isCommandRunning ? 'Time is paused, so the command waits. Step, or play.' : 'Time is paused.';
  const text = {
    starting: 'A new cluster is starting…',
    replaying: `Replaying the run: ${Math.floor((100 * nowUs) / session.replayUntilUs)} %`,
    ready: isSkipping ? 'Running ahead…' : speed === 0 ? paused : '',
  }[phase];
  return (
    <div class="time-notice" role="status">
      {text !== '' && <span class="chip dot busy">{text}</span>}
    </div>
  );
}

/** The inspector covers the tabs, so it closes when a tab is asked for. */
function Deselect({ on }: { on: unknown }) {
  const { select } = usePage();
  const first = useRef(on);
  useEffect(() => {
    if (on !== first.current) select('');
  }, [on]);
  return null;
}

/** On a small screen, what a new fault has hit may be out of view. So may the requests that an experiment sends. */
function FollowFaults() {
  const { faults, otherRequests = [], probe } = usePage().view;
  const newest = faults.at(-1);
  const isFailing = otherRequests.some(({ failed }) => failed > 0);
  const hasRequests = otherRequests.some(({ service }) => service !== probe?.service);
  useEffect(() => {
    if (hasRequests || isFailing)
      document.querySelector('.map .service:has(.probe)')?.scrollIntoView({ block: 'nearest' });
  }, [hasRequests, isFailing]);
  useEffect(() => {
    const tag = [...document.querySelectorAll('.map .tag')].find(({ textContent }) => textContent === newest?.kind);
    tag?.closest('.card')?.scrollIntoView({ block: 'nearest' });
  }, [newest?.id]);
  return null;
}

function App() {
  const [, redraw] = useState({});
  const [tab, setTab] = useState({ name: 'Course' });
  const [pane, setPane] = useState<(typeof panes)[number]>('Map');
  const [isWide, setWide] = useState(false);
  const [file, edit] = useState('echo.yaml');
  const [message, openMessage] = useState<number>();
  const [report, setReport] = useState<string>();
  const { status, toast, changes, generation, complain } = session;
  useEffect(() => {
    session.listeners.add(() => redraw({}));
    redraw({});
  }, []);
  useEffect(() => {
    const timer = toast?.tone === 'idle' ? setTimeout(() => session.say(undefined), TOAST_MS) : undefined;
    return () => clearTimeout(timer);
  }, [toast]);

  useEffect(() => {
    if (generation > 1) setTab(({ name }) => ({ name }));
  }, [generation]);

  const showTab = (name: string) => setTab({ name });
  useEditing(status?.editing !== undefined && status.phase === 'ready', tab.name, showTab, setPane);
  useEffect(() => {
    if (isWide) document.querySelector('.map .node')?.closest('section')?.scrollIntoView({ block: 'start' });
  }, [isWide]);
  const type = (keys: string) => {
    setPane('Terminal');
    requestAnimationFrame(() => session.type(keys));
  };
  const addFiles = async (files: readonly File[]) => {
    for (const each of files)
      await readText(each)
        .then((text) => edit(session.files.add(each.name, text)))
        .catch(complain);
    showTab('Editor');
    setPane('Panel');
  };
  const layout = useMemo<Layout>(
    () => ({ session, showTab, file, edit, addFiles, enter: (line) => type(`${line}\r`), message, openMessage }),
    [file, message],
  );
  const openReport = () => {
    void session.call('report').then(setReport, complain);
  };
  const controls = useMemo<Omit<Playground, 'status'>>(
    () => ({
      open: (scene) => session.open(scene),
      act: async (action) => {
        await session.act(action).catch(complain);
      },
      setSpeed: (speed) => {
        void session.call('setSpeed', speed).catch(complain);
      },
      type,
      showPane: setPane,
      openReport,
    }),
    [],
  );
  const backend = useMemo(() => ({ request, openReport, isStarting: () => session.status?.phase !== 'ready' }), []);
  const isRunning = status !== undefined;
  // The status changes ten times a second. Only the parts that use it are drawn again.
  const page = useMemo(
    () => (
      <Console
        backend={backend}
        title="playground"
        hint={<Hint />}
        guide={<ElectionGuide />}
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
            <FollowFaults />
            <div class="panes">
              {panes.map((name) => (
                <button
                  key={name}
                  type="button"
                  class="action"
                  aria-pressed={name === pane}
                  onClick={() => setPane(name)}
                >
                  {name === 'Panel' ? tab.name : name}
                </button>
              ))}
            </div>
          </>
        }
      />
    ),
    [changes, tab, pane, isWide],
  );
  useDrop(addFiles);
  return (
    <LayoutContext.Provider value={layout}>
      <PlaygroundContext.Provider value={{ ...controls, status: status as RunStatus }}>
        <div
          class={`playground shows-${pane.toLowerCase()} ${isWide ? 'wide' : ''} ${status?.speed === 0 ? 'paused' : ''}`}
        >
          {isRunning ? page : <Splash />}
        </div>
        {report !== undefined && <Report html={report} onClose={() => setReport(undefined)} />}
        <div role={toast?.tone === 'bad' ? 'alert' : 'status'}>
          {toast !== undefined && (
            <div class={`toast notice ${toast.tone}`}>
              {toast.text}
              {toast.earlierRun !== undefined && (
                <button type="button" class="action" onClick={() => returnTo(toast.earlierRun ?? '')}>
                  Return to it
                </button>
              )}
              <button type="button" class="action" onClick={() => session.say(undefined)}>
                Dismiss
              </button>
            </div>
          )}
        </div>
      </PlaygroundContext.Provider>
    </LayoutContext.Provider>
  );
}

function returnTo(link: string): void {
  session.say(undefined);
  location.assign(link);
}

/** Shows the editor while a command waits for it, and afterwards what was shown before. */
function useEditing(
  isEditing: boolean,
  tab: string,
  showTab: (name: string) => void,
  showPane: (pane: (typeof panes)[number]) => void,
): void {
  useEffect(() => {
    if (!isEditing) return undefined;
    showTab('Editor');
    showPane('Panel');
    return () => {
      showTab(tab);
      showPane('Terminal');
      requestAnimationFrame(() => session.focusTerminal());
    };
  }, [isEditing]);
}

/** The console's requests. A cluster of an experiment's own replaces this one. */
async function request<T>(path: string, body?: object): Promise<T> {
  if (body === undefined) return (await session.call('get', path)) as T;
  const { name = '', here } = body as { readonly name?: string; readonly here?: boolean };
  if (path !== 'run' || here) return (await session.act({ kind: 'console', path, body })) as T;
  return ((await session.open({ kind: 'experiment', name })) && (await session.act({ kind: 'experiment' }))) as T;
}

/** A browser would leave the page for a dropped file, so all of the page takes it. */
function useDrop(onFiles: (files: readonly File[]) => unknown): void {
  useEffect(() => {
    const take = (event: DragEvent) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      event.preventDefault();
      if (event.type === 'drop') onFiles([...event.dataTransfer.files]);
    };
    addEventListener('dragover', take);
    addEventListener('drop', take);
  }, []);
}

const Splash = (): ComponentChildren => (
  <main class="splash">
    <h1>
      Wherry <span class="soft">playground</span>
    </h1>
    <p role="status">A Kubernetes cluster is starting in this tab. Nothing is installed, and nothing leaves it.</p>
    {location.hash !== '' && (
      <button type="button" class="link" onClick={() => session.open({ kind: 'application' })}>
        Start a new cluster in place of this link’s
      </button>
    )}
  </main>
);

render(<App />, document.body);
