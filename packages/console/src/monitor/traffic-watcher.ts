import type { Clock } from '@wherry/daemon';
import { Traffic, type Visit } from '@wherry/lab';
import { makeRoom } from '../history/sorted.ts';
import type { ObjectMap, ProbeView } from '../view/view.ts';
import type { Watching } from './watching.ts';

/** An hour of requests to a real cluster. */
const OUTCOMES_MAX = 72_000;

interface Probe {
  readonly service: string;
  readonly traffic: Traffic;
  readonly total: { answered: number; failed: number };
}

/** Sends requests to one Service at a time. */
export class TrafficWatcher {
  /** When the requests were sent, to whichever Service. */
  readonly outcomes: { readonly acknowledgedMs: number[]; readonly failedMs: number[] } = {
    acknowledgedMs: [],
    failedMs: [],
  };
  /** Outcomes up to this time may have been dropped. */
  droppedUntilMs = 0;
  readonly settings: Watching['limits']['probe'];
  readonly #reach: (service: string) => Promise<Visit>;
  readonly #clock: Clock;
  readonly #tell: Watching['tell'];
  #probe: Probe | undefined;

  constructor(reach: (service: string) => Promise<Visit>, { clock, tell, limits }: Watching) {
    this.settings = limits.probe;
    this.#reach = reach;
    this.#clock = clock;
    this.#tell = tell;
  }

  /**
   * Sends requests to this Service's NodePort from now on, or to none.
   * @param service its key
   */
  async send(service: string | undefined): Promise<void> {
    const next = service === undefined ? undefined : await this.#start(service);
    const previous = this.#probe;
    this.#probe = next;
    await previous?.traffic.stop();
  }

  async #start(service: string): Promise<Probe> {
    const name = service.replace('services/', '');
    const visit = await this.#reach(name);
    const total = { answered: 0, failed: 0 };
    let wasFailing = false;
    const send: Visit = async (signal) => {
      const sentMs = this.#clock.now();
      const answer = await visit(signal);
      if (answer === undefined) {
        total.failed++;
      } else {
        total.answered++;
      }
      const times = answer === undefined ? this.outcomes.failedMs : this.outcomes.acknowledgedMs;
      this.droppedUntilMs = Math.max(this.droppedUntilMs, makeRoom(times, OUTCOMES_MAX) ?? 0);
      times.push(sentMs);
      if (traffic.visits.length >= this.settings.recent) {
        traffic.visits.shift();
      }
      const isFailing = answer === undefined || traffic.visits.some((each) => each.answer === undefined);
      if (isFailing !== wasFailing) {
        this.#tell({ text: `Requests to ${name} ${isFailing ? 'fail' : 'are answered again'}` });
      }
      wasFailing = isFailing;
      return answer;
    };
    const traffic: Traffic = new Traffic(send, this.#clock, 1000 / this.settings.rate);
    return { service, traffic, total };
  }

  probe({ services }: ObjectMap): ProbeView | undefined {
    if (this.#probe === undefined) {
      return undefined;
    }
    const { service, traffic, total } = this.#probe;
    const requests = traffic.visits.slice(-this.settings.recent);
    const answers = requests.flatMap(({ answer }) => answer ?? []);
    const words = new Set(answers.flatMap((answer) => answer.split(/[^\w.-]+/)));
    const endpoints = services.items.find(({ key }) => key === service)?.endpoints.items ?? [];
    const pods = endpoints.flatMap(({ pod }) => (pod !== undefined && words.has(pod.split('/')[2] ?? '') ? [pod] : []));
    return { service, answered: answers.length, failed: requests.length - answers.length, total: { ...total }, pods };
  }
}
