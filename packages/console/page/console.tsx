import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Subject } from '../src/view/subject.ts';
import type { Tone, View } from '../src/view/view.ts';
import { FaultRow } from './actions.tsx';
import { type Backend, type Page, PageContext, query, useAnswerOf } from './api.ts';
import { useMoment, useSelection } from './fragment.ts';
import { Inspector } from './inspector.tsx';
import { ClusterMap } from './map.tsx';
import { type PanelProps, Panels } from './panels.tsx';
import { Act, Pending } from './parts.tsx';
import { TimeSlider } from './time-slider.tsx';
import './page.css';
import './map.css';
import './workloads.css';

export type * from '../src/view/view.ts';
export { type Backend, usePage } from './api.ts';
export { FRAGMENT_KEYS } from './fragment.ts';
export { pointOn, wireBetween } from './wires.tsx';

const LIVE_EVERY_MS = 700;
const PAST_EVERY_MS = 3_000;

/** All children may call `usePage`. */
export interface ConsoleProps extends PanelProps {
  readonly backend: Backend;
  /** The word after "Wherry". */
  readonly title: string;
  /** The sentence above the map while nothing is wrong. */
  readonly hint?: ComponentChildren;
  /** The guide stands before the hint, and is shown even while something is wrong. */
  readonly guide?: ComponentChildren;
  /** What the map brings forward. Without it, it shows all. */
  readonly subject?: Subject | undefined;
  /** Shown in the place of the map. */
  readonly standIn?: ComponentChildren;
  /** Messages, which have their place below the side panel. */
  readonly toasts?: ComponentChildren;
  /** This content replaces the word "Live" in the header. */
  readonly live?: ComponentChildren;
  /** How often the present is asked for. */
  readonly everyMs?: number;
  /** The view is asked for at once when this changes. */
  readonly refresh?: number;
  /** This content stands at the end of the header. */
  readonly header?: ComponentChildren;
  /** Inside `.map`, after the cards. */
  readonly overlay?: ComponentChildren;
  /** The dock must be a single element, which gets the grid area `dock`. */
  readonly dock?: ComponentChildren;
  /** This content stands at the start of the footer. */
  readonly footer?: ComponentChildren;
}

/** "Live" only if everything on the page is current. */
function modeOf({ past, stale, delays }: View): readonly [string, Tone] {
  if (past !== undefined) {
    return [`Revision ${past.revision}`, 'busy'];
  }
  if (stale) {
    return ['Objects may be outdated', 'busy'];
  }
  return delays.length > 0 ? ['Catching up', 'busy'] : ['Live', 'good'];
}

/** The whole page, for a real or a simulated cluster. */
export function Console(props: ConsoleProps) {
  const { backend, title, refresh } = props;
  const [selected, select] = useSelection();
  const [moment, setMoment] = useMoment();
  const [refusal, setRefusal] = useState<string>();
  const [commands, setCommands] = useState(0);
  const isPresent = moment.revision === undefined && moment.atMs === undefined;
  const everyMs = isPresent ? (props.everyMs ?? LIVE_EVERY_MS) : PAST_EVERY_MS;
  // A cluster that is starting has no past yet.
  const path = query('view', backend.isStarting?.() ? {} : moment);
  const { data: view, error } = useAnswerOf<View>(backend, path, everyMs, `${commands} ${refresh}`);
  // The moment in the URL may be too old by now.
  useEffect(() => {
    if (view !== undefined || error === undefined || isPresent) {
      return;
    }
    setRefusal(error);
    setMoment({});
  }, [error]);
  if (view === undefined) {
    return <Pending error={error} />;
  }

  const act: Page['act'] = async (path, body) => {
    setRefusal(undefined);
    await backend.request(path, body).catch(({ message }: Error) => setRefusal(message));
    setCommands((before) => before + 1);
  };
  const travel: Page['travel'] = (revision) => setMoment({ revision });
  const travelToTime: Page['travelToTime'] = (atMs) => setMoment({ atMs });
  const { cluster, past, problems, delays, overload, faults, probe, run } = view;
  const cautions = [overload ?? [], delays].flat().join(' ');
  const trouble = error ?? problems.join(' ');
  const hint = past
    ? 'This is the past. Nothing here can be changed.'
    : (props.hint ?? 'Select anything to look into it, or to break it.');
  const momentClass = past ? 'past' : '';
  const [mode, tone] = error === undefined ? modeOf(view) : ['Not updated', 'bad'];
  return (
    <PageContext.Provider value={{ backend, view, selected, select, travel, travelToTime, act }}>
      <div class="console">
        <header>
          <h1>
            Wherry <span class="soft">{title}</span>
          </h1>
          <b class="name">{cluster}</b>
          {view.failures !== undefined && <small class="soft">{view.failures}</small>}
          {(mode !== 'Live' || props.live === undefined) && <span class={`chip dot ${tone}`}>{mode}</span>}
          {props.live}
          {run !== undefined && run.verdict === undefined && (
            <span class="chip dot busy">running {run.experiment}</span>
          )}
          {probe !== undefined && <Act path="traffic">Stop requests to {probe.service.split('/')[2]}</Act>}
          <div class="faults">
            {faults.map((fault) => (
              <FaultRow key={fault.id} fault={fault} />
            ))}
          </div>
          {props.header}
        </header>
        <main class={error === undefined ? momentClass : 'outdated'}>
          <div class="strip">
            {props.guide}
            <p class={`notice state ${trouble === '' ? 'quiet' : 'bad'}`} role="status" title={trouble}>
              {trouble || hint}
            </p>
            {cautions !== '' && <p class="notice state busy">{cautions}</p>}
          </div>
          <div class="stage">{props.standIn || <ClusterMap subject={props.subject} overlay={props.overlay} />}</div>
        </main>
        {props.dock}
        <div class="side">
          <aside>
            {selected !== '' && <Inspector key={selected} />}
            <Panels {...props} />
          </aside>
          <div class="toasts">
            {props.toasts}
            {refusal !== undefined && (
              <div class="toast notice bad" role="alert">
                <span>{refusal}</span>
                <button type="button" class="action" onClick={() => setRefusal(undefined)}>
                  Dismiss
                </button>
              </div>
            )}
          </div>
        </div>
        <TimeSlider wanted={moment}>{props.footer}</TimeSlider>
      </div>
    </PageContext.Provider>
  );
}
