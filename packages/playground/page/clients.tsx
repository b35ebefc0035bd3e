import { usePage } from '@wherry/console/page';
import type { ClientsView } from '../src/protocol/status.ts';
import { usePlayground } from './context.ts';

/** The clients that an experiment has started, on the map. Their past is not kept. */
export function Clients() {
  const { clients = [] } = usePlayground().status;
  const { past } = usePage().view;
  if (clients.length === 0 || past !== undefined) return null;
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
  const toneOf = (index: number): string => {
    if (index < served) return 'good';
    return index < served + failing ? 'bad' : 'idle';
  };
  return (
    <div class={`card ${failing > 0 ? 'bad' : 'good'}`}>
      <span class="line">
        <b class="name dot">{name}</b>
        <b class="status">
          {served} of {total} clients {isStopped ? 'were served when they were stopped' : 'are served'}
        </b>
      </span>
      <span class="cells" aria-hidden="true">
        {Array.from({ length: total }, (_, index) => (
          <i key={index} class={`cell ${toneOf(index)}`} />
        ))}
      </span>
    </div>
  );
}
