import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { type MapPart, mapParts, type Subject } from '../src/view/subject.ts';
import type { Tone, View } from '../src/view/view.ts';
import { wiresOf } from '../src/view/wiring.ts';
import { usePage } from './api.ts';
import { Clients } from './clients.tsx';
import { ControlPlane, controlPlaneOf } from './control-plane.tsx';
import { daemonStatus } from './daemon-status.tsx';
import { LoadSection } from './load.tsx';
import { Machines } from './machines.tsx';
import { Namespaces } from './namespaces.tsx';
import { Nodes } from './nodes.tsx';
import { Services } from './services.tsx';
import { Wires } from './wires.tsx';
import { Workloads } from './workloads.tsx';

const everything: Subject = mapParts.filter((part) => part !== 'machines').map((part) => ({ part }));
const controlPlaneParts: readonly MapPart[] = ['store', 'api', 'controllers'];

/** @param subject the parts to bring forward; the others are folded into one line until the user asks for them */
export function ClusterMap({ subject, overlay }: { subject: Subject | undefined; overlay: ComponentChildren }) {
  const { view } = usePage();
  const [showsAll, setShowsAll] = useState(false);
  const parts = subject === undefined || showsAll ? everything : subject;
  const isFocused = parts !== everything;
  const has = (wanted: MapPart) =>
    parts.some(({ part }) => part === wanted || (part === 'machines' && controlPlaneParts.includes(wanted)));
  const firstOfControlPlane = parts.find(({ part }) => controlPlaneParts.includes(part))?.part;
  const draw = ({ part, only }: Subject[number]): ComponentChildren => {
    switch (part) {
      case 'store':
      case 'api':
      case 'controllers':
        return part === firstOfControlPlane && <ControlPlane key="control plane" parts={parts} />;
      case 'machines':
        return <Machines key={part} only={only} />;
      case 'clients':
        return [<Clients key={part} />, <LoadSection key="load" />];
      case 'nodes':
        return <Nodes key={part} />;
      case 'services':
        return <Services key={part} only={only} />;
      case 'workloads':
        return <Workloads key={part} />;
      case 'namespaces':
        return <Namespaces key={part} isSubject={isFocused} />;
    }
  };
  // In a subject, the lines from a Service to its nodes would cross the workloads between them.
  const wires = wiresOf(view).filter(({ from }) => !(isFocused && has('workloads') && from.startsWith('services/')));
  return (
    <div class={`map ${isFocused ? 'focused' : 'overview'} ${view.stale ? 'stale' : ''}`}>
      <Wires wires={wires} />
      {parts.map(draw)}
      <div class="legend soft figures">
        {has('store') && (
          <p>
            The store does the job of etcd. A member’s ring is its election timeout, around its term. Each cell is a
            write in its log; an unfilled one is not committed yet. Blue lines carry traffic now.
          </p>
        )}
        {subject !== undefined && (
          <p class="folded">
            {isFocused && <Folded view={view} has={has} />}
            <button type="button" class="link" onClick={() => setShowsAll(!showsAll)}>
              {showsAll ? 'Show only the lesson’s subject' : 'Show the whole cluster'}
            </button>
          </p>
        )}
      </div>
      {overlay}
    </div>
  );
}

/** The parts that are not shown, each in the colour of its worst member. */
function Folded({ view, has }: { view: View; has: (part: MapPart) => boolean }) {
  const { store, api, controllers } = controlPlaneOf(view.daemons);
  const all: readonly (readonly [MapPart, string, readonly { tone: Tone }[]])[] = [
    ['store', 'Store', store.map(daemonStatus)],
    ['api', 'API', api.map(daemonStatus)],
    ['controllers', 'Controllers', controllers.map(daemonStatus)],
    ['nodes', 'Nodes', view.map.nodes],
    ['workloads', 'Workloads', view.map.workloads?.items ?? []],
  ];
  return all
    .filter(([part, , members]) => !has(part) && members.length > 0)
    .map(([part, title, members]) => {
      const worst = ['bad', 'busy'].find((wanted) => members.some(({ tone }) => tone === wanted));
      return (
        <span key={part} class={`chip dot ${worst ?? 'good'}`}>
          {title}
        </span>
      );
    });
}
