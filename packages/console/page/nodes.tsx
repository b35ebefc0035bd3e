import { useMemo, useState } from 'preact/hooks';
import { isSilent } from '../src/view/silence.ts';
import type { NodeView, Some } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { Countdowns, timeText } from './countdown.tsx';
import { daemonStatus, FaultTags } from './daemon-status.tsx';
import { count, counted, fullName, Nothing, Pick } from './parts.tsx';
import { RevisionOf } from './workloads.tsx';

/** A node with more pods than this shows them as cells. */
const POD_ROWS_MAX = 8;

export function Nodes() {
  const { view } = usePage();
  const { nodes, dense, unscheduled } = view.map;
  const ready = nodes.filter(({ tone }) => tone !== 'bad').length;
  const pods = nodes.reduce((sum, node) => sum + node.pods.total, unscheduled.total);
  return (
    <section class="nodes">
      <h2>
        Nodes{' '}
        {nodes.length + pods > 0 && (
          <small>
            {count(ready)} of {count(nodes.length)} ready · {counted(pods, 'pod')}
            {view.stale && ' · last known state'}
          </small>
        )}
      </h2>
      {nodes.length === 0 && <Nothing text="There is no node." isKnown={!view.stale} />}
      {dense && <NodeCells nodes={nodes} />}
      <div class="cards">
        {nodes
          .filter(({ name }) => !dense || view.daemons.some(({ node }) => node === name))
          .map((node) => (
            <NodeCard key={node.key} node={node} />
          ))}
        {unscheduled.total > 0 && (
          <div class="card node unscheduled">
            <b class="line">Not scheduled</b>
            <Pods pods={unscheduled} />
          </div>
        )}
      </div>
    </section>
  );
}

function NodeCard({ node }: { node: NodeView }) {
  const { view } = usePage();
  const daemons = view.daemons.filter((daemon) => daemon.node === node.name);
  const silent = isSilent(view, node.name);
  const isUnnoticed = silent && node.tone !== 'bad';
  const [readiness, ...taints] = node.status.split(', tainted ');
  return (
    <div class={`card node ${isUnnoticed ? 'busy' : node.tone} ${silent ? 'silent' : ''}`}>
      <Pick id={node.key} class="line" title={`${node.name}: ${node.status}`}>
        <b class="name dot">{node.name}</b>
        <FaultTags target={node.name} />
        <b class="status">{isUnnoticed ? `${readiness}, but silent` : readiness}</b>
      </Pick>
      <div class="line vitals">
        <Heartbeat node={node.name} silent={silent} />
        <Countdowns targets={[node.key]} />
        {taints.length > 0 && <span class="status name">tainted {taints}</span>}
      </div>
      <div class="agents">
        {daemons.map((daemon) => {
          const { status, tone } = daemonStatus(daemon);
          return (
            <Pick key={daemon.name} id={daemon.name} class={`chip dot ${tone}`} title={daemon.name}>
              {daemon.kind} {tone !== 'idle' && status} <FaultTags target={daemon.name} />
              <Countdowns targets={[daemon.name]} />
            </Pick>
          );
        })}
      </div>
      <Pods pods={node.pods} />
    </div>
  );
}

/** The heart is drawn anew, and so beats, at each renewal of the node's Lease. */
function Heartbeat({ node, silent }: { node: string; silent: boolean }) {
  const { heartbeats, nowMs, stale } = usePage().view;
  const heartbeat = heartbeats?.[node];
  if (heartbeat === undefined || stale) {
    return null;
  }
  const age = timeText(Math.floor(Math.max(0, nowMs - heartbeat.atMs) / 1000));
  return (
    <span class="heartbeat" title="The last renewal of its Lease">
      <i key={heartbeat.atMs} aria-hidden="true">
        {silent ? '♡' : '♥'}
      </i>{' '}
      {silent ? `no heartbeat for ${age}` : `heartbeat ${age} ago`}
    </span>
  );
}

const byteRate = (bytes: number): string => (bytes < 1000 ? `${bytes} B/s` : `${count(Math.round(bytes / 1000))} kB/s`);

function Pods({ pods }: { pods: Some }) {
  const { view, selected } = usePage();
  const endpoints = view.map.services.items.find(({ key }) => key === selected)?.endpoints.items ?? [];
  const rateText = view.simulation === undefined ? byteRate : (rate: number) => `${count(rate)}/s`;
  const isCompact = pods.total > POD_ROWS_MAX;
  return (
    <div class={isCompact ? 'cells' : 'pods'}>
      {pods.items.map((pod) => {
        const rate = view.podTraffic[pod.key];
        const isMarked = endpoints.some((each) => each.pod === pod.key) || view.probe?.pods.includes(pod.key);
        const note = view.notSimulated?.[pod.key];
        const tone = note !== undefined && pod.tone === 'good' ? 'idle' : pod.tone;
        const look = `${isCompact ? 'cell' : 'row pod'} ${tone} ${isMarked ? 'marked' : ''}`;
        const status = note === undefined ? rate && rateText(rate) : 'not simulated';
        return (
          <Pick key={pod.key} id={pod.key} class={look} title={`${fullName(pod)}: ${note ?? pod.status}`}>
            {!isCompact && <span class="name dot">{pod.name}</span>}
            {!isCompact && <RevisionOf pod={pod.key} />}
            {!isCompact && <FaultTags target={pod.key} />}
            {!isCompact && (
              <span class="status">{pod.tone === 'good' || (note && pod.tone === 'idle') ? status : pod.status}</span>
            )}
            {!isCompact && <Countdowns targets={[pod.key]} />}
          </Pick>
        );
      })}
      {isCompact && <Countdowns targets={pods.items.map(({ key }) => key)} />}
      {pods.total > pods.items.length && <span class="soft">{counted(pods.total, 'pod')}</span>}
    </div>
  );
}

const keySteps: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -1, ArrowDown: 1 };

/** Thousands of nodes. Tab stops at one cell, and the arrow keys move among them. */
function NodeCells({ nodes }: { nodes: readonly NodeView[] }) {
  const { selected, select } = usePage();
  const [cursor, setCursor] = useState(0);
  const cells = useMemo(() => {
    const podsMax = nodes.reduce((max, { pods }) => Math.max(max, pods.total), 1);
    return nodes.map(({ key, name, status, tone, pods, unready }, index) => (
      <button
        key={key}
        type="button"
        class={`cell ${tone === 'good' && unready > 0 ? 'busy' : tone} load-${Math.ceil((3 * pods.total) / podsMax)}`}
        title={`${name}: ${status}, ${counted(pods.total, 'pod')}${unready > 0 ? `, ${unready} not ready` : ''}`}
        aria-current={key === selected}
        tabIndex={index === Math.min(cursor, nodes.length - 1) ? 0 : -1}
        onFocus={() => setCursor(index)}
        onClick={() => select(key)}
      />
    ));
  }, [nodes, selected, select, cursor]);
  const onKeyDown = (event: KeyboardEvent & { currentTarget: HTMLElement }) => {
    const step = keySteps[event.key];
    if (step === undefined) {
      return;
    }
    event.preventDefault();
    const all = [...event.currentTarget.children] as HTMLElement[];
    const columns = all.filter(({ offsetTop }) => offsetTop === all[0]?.offsetTop).length;
    all[cursor + step * (/Up|Down/.test(event.key) ? columns : 1)]?.focus();
  };
  return (
    <div class="card many">
      <div class="cells" role="toolbar" aria-label="Nodes" onKeyDown={onKeyDown}>
        {cells}
      </div>
      <p class="soft figures">A stronger green has more pods. Amber: a pod is not ready. Red: NotReady.</p>
    </div>
  );
}
