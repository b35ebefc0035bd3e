// The chain from a Deployment, StatefulSet, DaemonSet or Job to its pods. `data-owner` makes `Wires` draw a link of it.
import type { ComponentChild } from 'preact';
import { isSilent } from '../src/view/silence.ts';
import type { PodGroup, ReplicaView, Some, WorkloadView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { Countdowns } from './countdown.tsx';
import { Breakable, counted, fullName, More, Nothing, Pick } from './parts.tsx';

/** A group with more pods than this shows them as cells. */
const TILES_MAX = 8;
/** A longer name is shown by its last part, since the pods of a workload share the rest. */
const NAME_CHARACTERS_MAX = 12;
/** A pod is new for this long, if it came this much later than the oldest of its group. */
const NEW_MS = 60_000;
const LATER_MS = 4_000;

export function Workloads() {
  const { map, stale } = usePage().view;
  const { workloads, unowned } = map;
  if (workloads === undefined || unowned === undefined) {
    return null;
  }
  return (
    <section class="workloads">
      <h2>Workloads</h2>
      <div class="trees">
        {workloads.items.map((workload) => (
          <Tree key={workload.key} workload={workload} />
        ))}
        {unowned.total > 0 && (
          <div class="tree unowned">
            <p class="card owner soft">No controller</p>
            <div class="groups">
              <Replicas pods={unowned} />
            </div>
          </div>
        )}
        {workloads.total + unowned.total === 0 && (
          <Nothing text="There is no Deployment, and no pod." isKnown={!stale} />
        )}
      </div>
      <More of={workloads} />
    </section>
  );
}

function Tree({ workload }: { workload: WorkloadView }) {
  const { key, kind, status, tone, problem, groups } = workload;
  return (
    <div class="tree">
      <Pick id={key} class={`card owner ${tone}`}>
        <span class="kind">{kind}</span>
        <span class="line">
          <b class="name dot">{fullName(workload)}</b>
          <b class="status">{status}</b>
        </span>
        {problem !== undefined && <span class="tag">{problem}</span>}
      </Pick>
      <div class="groups">
        {groups.map((group) => (
          <Group key={group.replicaSet?.key ?? group.revision} workload={workload} group={group} />
        ))}
      </div>
    </div>
  );
}

function Group({ workload, group }: { workload: WorkloadView; group: PodGroup }) {
  const { replicaSet, revision, wanted = 0, pods } = group;
  const badge = revisionOfPods(workload, group);
  const owner = replicaSet?.key ?? (revision === undefined ? workload.key : `${workload.key} ${revision}`);
  const age = group === workload.groups.at(-1) ? 'new' : 'old';
  const title = workload.groups.length > 1 ? `${age} ` : '';
  return (
    <div class="group">
      {replicaSet !== undefined && (
        <Pick id={owner} class={`card owner ${replicaSet.tone}`} title={replicaSet.name} data-owner={workload.key}>
          <span class="kind">{title}ReplicaSet</span>
          <span class="line">
            <RevisionBadge workload={workload} group={group} text={`revision ${revision}`} />
            <b class="status">{replicaSet.status}</b>
          </span>
        </Pick>
      )}
      {replicaSet === undefined && revision !== undefined && (
        <div class="card owner" data-id={owner} data-owner={workload.key}>
          <span class="kind">{title}template</span>
          <span class="line">
            <RevisionBadge workload={workload} group={group} text={`revision ${revision}`} />
            <span class="status">{counted(pods.total, 'pod')}</span>
          </span>
        </div>
      )}
      <Replicas pods={pods} owner={owner} wanted={wanted} badge={badge} />
    </div>
  );
}

/** The newest revision's badge is filled, and those of older ones are not. */
function RevisionBadge({ workload, group, text }: { workload: WorkloadView; group: PodGroup; text: string }) {
  return (
    <span class={`revision ${group === workload.groups.at(-1) ? 'newest' : ''}`} title={`revision ${group.revision}`}>
      {text}
    </span>
  );
}

/** A pod's revision, while its workload has several. */
function revisionOfPods(workload: WorkloadView, group: PodGroup): ComponentChild {
  return workload.groups.length > 1 && <RevisionBadge workload={workload} group={group} text={`${group.revision}`} />;
}

/** Shows the revision of a pod anywhere on the map, while its workload has several revisions. */
export function RevisionOf({ pod }: { pod: string }) {
  for (const workload of usePage().view.map.workloads?.items ?? []) {
    const group = workload.groups.find(({ pods }) => pods.items.some(({ key }) => key === pod));
    if (group !== undefined) {
      return revisionOfPods(workload, group);
    }
  }
  return null;
}

function Replicas(props: { pods: Some<ReplicaView>; owner?: string; wanted?: number; badge?: ComponentChild }) {
  const { pods, owner, wanted = 0, badge } = props;
  const { past, nowMs } = usePage().view;
  const live = pods.items.filter(({ isDeleted }) => !isDeleted);
  if (Math.max(live.length, wanted) > TILES_MAX) {
    return (
      <div class="card cells" data-owner={owner}>
        {live.map((pod) => (
          <Pick key={pod.key} id={pod.key} class={`cell ${pod.tone}`} title={`${pod.name}: ${pod.status}`} />
        ))}
        <span class="soft figures">{counted(pods.total - (pods.items.length - live.length), 'pod')}</span>
      </div>
    );
  }
  const oldestMs = pods.items[0]?.createdMs ?? 0;
  const isNew = ({ createdMs, isDeleted }: ReplicaView) =>
    !isDeleted && createdMs - oldestMs >= LATER_MS && (past?.atMs ?? nowMs) - createdMs < NEW_MS;
  const missing = Math.max(0, wanted - live.filter(({ status }) => status !== 'Terminating').length);
  return (
    <div class="replicas">
      {pods.items.map((pod) => (
        <Replica key={pod.key} pod={pod} owner={owner} badge={badge} isNew={isNew(pod)} />
      ))}
      {Array.from({ length: missing }, (_, index) => (
        <div key={index} class="card replica missing" data-owner={owner}>
          missing
        </div>
      ))}
    </div>
  );
}

function Replica(props: { pod: ReplicaView; owner: string | undefined; badge: ComponentChild; isNew: boolean }) {
  const { key, name, status, tone, node, restarts, isDeleted } = props.pod;
  const { view } = usePage();
  const isOnSilentNode = node !== undefined && !isDeleted && isSilent(view, node);
  return (
    <Pick
      id={key}
      class={`card replica ${tone} ${isDeleted ? 'deleted' : ''}`}
      title={`${fullName(props.pod)}: ${status}`}
      data-owner={isDeleted ? undefined : props.owner}
    >
      <span class="line">
        <b class="name dot">{name.length > NAME_CHARACTERS_MAX ? `…${name.split('-').at(-1)}` : name}</b>
        {props.badge || (props.isNew && <span class="new">new</span>)}
      </span>
      <span class="status name">
        <Breakable text={status} />
      </span>
      <span class={`place name ${isOnSilentNode ? 'silent' : ''}`}>
        {isOnSilentNode ? `${node}, silent` : (node ?? 'no node')}
        {restarts > 0 && ` · ${counted(restarts, 'restart')}`}
      </span>
      <Countdowns targets={[key]} />
    </Pick>
  );
}
