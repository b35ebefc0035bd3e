import type { ClientsView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { counted } from './parts.tsx';

/** The clients that an experiment has started, on the map. */
export function Clients() {
  const { clients = [] } = usePage().view;
  if (clients.length === 0) {
    return null;
  }
  return (
    <section class="crowds">
      <h2>Clients of the API</h2>
      {clients.map((each) => (
        <Crowd key={each.name} {...each} />
      ))}
    </section>
  );
}

function Crowd({ name, total, served, failing, isStopped }: ClientsView) {
  const outcome = `${served} of ${total} clients ${isStopped ? 'were served when they were stopped' : 'are served'}`;
  const toneOf = (index: number): string => {
    if (index < served) {
      return 'good';
    }
    return index < served + failing ? 'bad' : 'idle';
  };
  return (
    <div class={`card ${failing > 0 ? 'bad' : 'good'}`}>
      <span class="line">
        <b class="name dot">{name}</b>
        <b class="status">{served + failing === 0 ? `${counted(total, 'client')}; no request has ended` : outcome}</b>
      </span>
      <span class="cells" aria-hidden="true">
        {Array.from({ length: total }, (_, index) => (
          <i key={index} class={`cell ${toneOf(index)}`} />
        ))}
      </span>
    </div>
  );
}
