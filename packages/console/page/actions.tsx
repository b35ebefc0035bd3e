import { useState } from 'preact/hooks';
import type { DaemonView, FaultView, Item } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { Act } from './parts.tsx';

const durations = ['10s', '30s', '2m', '10m', '1h'];
const delays = ['50ms', '200ms', '500ms', '2s'];
const cpuShares = ['1 %', '5 %', '20 %'];

const labels: Readonly<Record<string, string>> = {
  store: 'store members',
  apiserver: 'API servers',
  'store,apiserver': 'both',
  'apiserver,balancer': 'API servers',
};

export function FaultRow({ fault: { id, text, owner, endsAtMs } }: { fault: FaultView }) {
  const { view } = usePage();
  const seconds = Math.max(0, Math.ceil((endsAtMs - view.nowMs) / 1000));
  const left = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
  return (
    <div class="fault" title={`Made by ${owner}`}>
      <b class="name">{text}</b>
      {view.past === undefined && (
        <>
          <span class="soft figures" title="Until it ends">
            <span class="ends-in">ends in </span>
            {left}
          </span>
          <Act path="undo" body={{ id }}>
            Undo
          </Act>
        </>
      )}
    </div>
  );
}

function Choice(props: { label: string; options: readonly string[]; value: string; set: (value: string) => void }) {
  return (
    <label class="soft">
      {props.label}{' '}
      <select value={props.value} onChange={(event) => props.set(event.currentTarget.value)}>
        {props.options.map((option) => (
          <option key={option} value={option}>
            {labels[option] ?? option}
          </option>
        ))}
      </select>
    </label>
  );
}

/** The other ends of a daemon's connections, as targets of `wherry fault add`. */
function peersOf({ name, kind }: DaemonView, daemons: readonly DaemonView[]): readonly string[] {
  const others = daemons.filter((other) => other.name !== name);
  const has = (wanted: string) => others.some((other) => other.kind === wanted);
  const names = (wanted: (kind: string) => boolean) =>
    others.filter((each) => wanted(each.kind)).map((each) => each.name);
  if (kind === 'store') {
    return has('store')
      ? ['store', 'apiserver', 'store,apiserver', ...names((each) => each === 'store')]
      : ['apiserver'];
  }
  if (kind === 'apiserver') {
    // With several API servers, clients connect to the balancer.
    const direct = names((each) => !has('apiserver') || each === 'store' || each === 'balancer');
    return [...(has('store') ? ['store'] : []), ...direct];
  }
  return [has('balancer') ? 'apiserver,balancer' : 'apiserver'];
}

/** @param node offer the faults of this whole node too */
export function DaemonActions({ daemon, node }: { daemon: DaemonView; node?: string }) {
  const { daemons, faults } = usePage().view;
  const { name, kind, state, injectable, machine } = daemon;
  const peers = peersOf(daemon, daemons);
  const [duration, setDuration] = useState('10m');
  const [delay, setDelay] = useState('500ms');
  const [peer, setPeer] = useState(peers[0] ?? '');
  const own = faults.filter(({ targets }) => targets.includes(name) || targets.includes(daemon.node ?? machine ?? ''));
  const button = (label: string, fault: string, targets: readonly string[], more?: object) => (
    <Act
      path="fault"
      body={{ kind: fault, targets, for: duration, ...more }}
      disabled={more !== undefined && !injectable}
    >
      {label}
    </Act>
  );
  const suffix = node === undefined ? '' : ` ${kind}`;
  const linkActions = (
    <>
      <div>
        {button(`Cut${suffix} link`, 'partition', [name, peer], {})}
        {button(`Slow${suffix} link`, 'delay', [name, peer], { delay })}
        {kind === 'store' && button('Slow disk', 'slow-disk', [name], { delay })}
        {injectable && <Choice label="link to" options={peers} value={peer} set={setPeer} />}
        {injectable && <Choice label="delay" options={delays} value={delay} set={setDelay} />}
      </div>
      {!injectable && (
        <p class="soft">
          {daemon.official
            ? 'An official program can only be killed or paused; Wherry’s own allow more after'
            : 'Cutting and slowing need'}{' '}
          <code>wherry up --enable-fault-injection</code>
        </p>
      )}
    </>
  );
  return (
    <div class="actions">
      {state !== 'running' && own.length === 0 && (
        <Act path="revive" body={{ daemon: name }}>
          {state === 'paused' ? 'Resume' : 'Start'} {name}
        </Act>
      )}
      {state === 'running' && (
        <>
          <div>
            {node === undefined ? button('Kill', 'kill', [name]) : button('Kill node', 'kill-node', [node])}
            {node !== undefined && button('Disconnect', 'disconnect-node', [node])}
            {button(`Pause${suffix}`, 'pause', [name])}
            <Choice label="for" options={durations} value={duration} set={setDuration} />
          </div>
          {machine === undefined ? (
            linkActions
          ) : (
            <div>
              {node === undefined && button('Kill machine', 'kill-node', [machine])}
              {node === undefined && button('Disconnect machine', 'disconnect-node', [machine])}
              {button('Pause machine', 'pause', [machine])}
            </div>
          )}
        </>
      )}
      {own.map((fault) => (
        <FaultRow key={fault.id} fault={fault} />
      ))}
    </div>
  );
}

function PodActions({ pod: { key, name }, node }: { pod: Item; node: Item | undefined }) {
  const { daemons, faults, simulation } = usePage().view;
  const noSlowCpu = simulation?.lacks['slow-cpu'];
  const [duration, setDuration] = useState('10m');
  const [cpu, setCpu] = useState('1 %');
  const isReal = daemons.some((daemon) => daemon.runsContainers && daemon.node === node?.name);
  const own = faults.filter(({ targets }) => targets.includes(key));
  const button = (label: string, kind: string, more?: object) => (
    <Act
      path="fault"
      body={{ kind, targets: [key], for: duration, ...more }}
      disabled={simulation?.lacks[kind] !== undefined || own.some((fault) => fault.kind === kind)}
    >
      {label}
    </Act>
  );
  const ask = `Delete pod ${name}? This cannot be undone; its controller, if it has one, makes a new pod.`;
  return (
    <div class="actions">
      <div>
        <Act path="delete" body={{ key, force: false }} ask={ask}>
          Delete
        </Act>
        <Act path="delete" body={{ key, force: true }} ask={ask}>
          Kill (no grace period)
        </Act>
      </div>
      {isReal ? (
        <div>
          {button('Pause', 'pause')}
          {button('Disconnect', 'disconnect-node')}
          {button('Slow', 'slow-cpu', { percent: cpu.replace(' %', '') })}
          {noSlowCpu === undefined && <Choice label="CPU" options={cpuShares} value={cpu} set={setCpu} />}
          <Choice label="for" options={durations} value={duration} set={setDuration} />
        </div>
      ) : (
        <p class="soft">Only a pod on a real node of this machine has processes to pause, disconnect or slow.</p>
      )}
      {isReal && noSlowCpu !== undefined && <p class="soft">Slowing a pod needs a real cluster: {noSlowCpu}.</p>}
      {own.map((fault) => (
        <FaultRow key={fault.id} fault={fault} />
      ))}
    </div>
  );
}

export function ObjectActions({ item, related }: { item: Item; related: readonly Item[] }) {
  const { key, name, status } = item;
  const { daemons, probe, probeRate } = usePage().view;
  if (key.startsWith('nodes/')) {
    const kubelet = daemons.find(({ kind, node }) => kind === 'kubelet' && node === name);
    if (kubelet !== undefined) {
      return <DaemonActions daemon={kubelet} node={name} />;
    }
    const hollow = daemons.find(({ kind }) => kind === 'hollow-nodes');
    if (hollow === undefined || !name.startsWith('hollow-node-')) {
      return <p class="soft">Its kubelet runs elsewhere.</p>;
    }
    return (
      <>
        <p class="soft">All hollow nodes are one process, so a fault hits them all.</p>
        <DaemonActions daemon={hollow} />
      </>
    );
  }
  if (key.startsWith('pods/')) {
    return <PodActions pod={item} node={related.find(({ kind }) => kind === 'Node')} />;
  }
  if (!key.startsWith('services/')) {
    return null;
  }
  const isProbed = probe?.service === key;
  const hasNodePort = /^(NodePort|LoadBalancer) /.test(status);
  return (
    <div class="actions">
      <div>
        <Act path="traffic" body={isProbed ? {} : { key }} disabled={!hasNodePort && !isProbed}>
          {isProbed ? 'Stop requests' : 'Send requests'}
        </Act>
        <span class="soft">
          {hasNodePort ? `${probeRate} a second, to the NodePort of the first node that is up` : 'needs a NodePort'}
        </span>
      </div>
    </div>
  );
}
