import { isNamed } from '../src/view/subject.ts';
import type { ProbeView, ServiceView } from '../src/view/view.ts';
import { usePage } from './api.ts';
import { count, More, Nothing, Pick } from './parts.tsx';

export function Services({ only }: { only: readonly string[] | undefined }) {
  const { map, stale } = usePage().view;
  const { services } = map;
  return (
    <section class="services">
      <h2>Services</h2>
      <div class="cards">
        {services.items
          .filter(({ name }) => isNamed(name, only))
          .map((service) => (
            <ServiceCard key={service.key} service={service} />
          ))}
      </div>
      {services.total === 0 && <Nothing text="There is no Service." isKnown={!stale} />}
      {only === undefined && <More of={services} />}
    </section>
  );
}

function ServiceCard({ service }: { service: ServiceView }) {
  const { probe, otherRequests = [] } = usePage().view;
  const requests = [probe, ...otherRequests].find((each) => each?.service === service.key);
  const tone = requests !== undefined && requests.failed > 0 ? 'bad' : service.tone;
  return (
    <Pick id={service.key} class={`card service ${tone}`}>
      <span class="line">
        <b class="name dot">{service.name}</b>
        <span class="status">
          {service.ready}/{service.endpoints.total} ready
        </span>
      </span>
      <span class="soft figures name">
        {service.namespace} · {service.status}
      </span>
      {requests !== undefined && <Probe {...requests} />}
    </Pick>
  );
}

/** The bar has the shares of the last requests that were answered, and that failed. */
const Probe = ({ answered, failed, total }: ProbeView) => (
  <span class="figures probe" title={`${count(total.answered)} answered and ${count(total.failed)} failed in all`}>
    <span class="shares" aria-hidden="true">
      <i class="good" style={{ flexGrow: answered }} />
      <i class="bad" style={{ flexGrow: failed }} />
    </span>
    {answered + failed === 0 ? (
      <b class="soft">Waiting for an answer</b>
    ) : (
      <b class={failed > 0 ? 'bad' : 'good'}>
        {failed === 0 ? 'None' : failed} of the last {answered + failed} requests failed
      </b>
    )}
  </span>
);
