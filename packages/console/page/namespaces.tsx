import type { NamespaceView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { count, Nothing, Pick } from './parts.tsx';

/** At most this many objects of one kind get a cell. */
const CELLS_MAX = 60;

/** @param isSubject without it, only those that are being deleted are shown */
export function Namespaces({ isSubject }: { isSubject: boolean }) {
  const { map, stale } = usePage().view;
  const { namespaces = [] } = map;
  const shown = namespaces.filter(({ status }) => isSubject || status === 'Terminating');
  if (shown.length === 0 && !isSubject) {
    return null;
  }
  return (
    <section class="namespaces">
      <h2>Namespaces</h2>
      <div class="cards">
        {shown.map((namespace) => (
          <Namespace key={namespace.key} namespace={namespace} />
        ))}
        {shown.length === 0 && <Nothing text="There are only the built-in ones." isKnown={!stale} />}
      </div>
    </section>
  );
}

function Namespace({ namespace: { key, name, status, contents } }: { namespace: NamespaceView }) {
  const isTerminating = status === 'Terminating';
  return (
    <Pick id={key} class={`card namespace ${isTerminating ? 'busy' : 'good'}`}>
      <span class="line">
        <b class="name dot">{name}</b>
        <b class="status">{isTerminating ? status : 'Active'}</b>
      </span>
      {contents.map(({ kind, total, terminating, finalizers }) => (
        <span key={kind} class="content">
          <span>
            {kind} <span class="soft">× {count(total)}</span>
          </span>
          <span class="cells">
            {Array.from({ length: Math.min(total, CELLS_MAX) }, (_, index) => (
              <i key={index} class={`cell ${index < terminating ? 'busy' : 'good'}`} />
            ))}
            {finalizers.length > 0 && <b class="held">held by the finalizer {finalizers.join(', ')}</b>}
          </span>
        </span>
      ))}
      {contents.length === 0 && <span class="soft">It is empty.</span>}
    </Pick>
  );
}
