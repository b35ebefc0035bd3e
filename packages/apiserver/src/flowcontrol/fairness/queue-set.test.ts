import { describe, expect, it } from 'vitest';
import { parseRequestInfo } from '../../request/request-info.ts';
import { QueueSet, type Ticket } from './queue-set.ts';

const info = parseRequestInfo('GET', '/version', new URLSearchParams());
const queuing = { queues: 16, handSize: 4, queueLengthLimit: 10 };

/** A priority level under test. Requests have names, and dispatched ones are recorded in order. */
class Play {
  readonly set: QueueSet;
  readonly started: string[] = [];
  readonly #tickets = new Map<string, Ticket>();
  nowSeconds = 0;

  constructor(limit: number, shape: typeof queuing | 'reject' = queuing) {
    this.set = new QueueSet(limit, shape === 'reject' ? undefined : shape);
  }

  arrive(name: string, flow: string, seats = 1): string {
    const start = () => this.started.push(name);
    const { outcome, ticket } = this.set.arrive({ flow, seats, start, userName: flow, info }, this.nowSeconds);
    this.#tickets.set(name, ticket);
    return outcome;
  }

  finish(name: string): void {
    this.set.finish(this.#tickets.get(name) as Ticket, this.nowSeconds);
  }

  leave(name: string): void {
    this.set.leave(this.#tickets.get(name) as Ticket, this.nowSeconds);
  }
}

describe('QueueSet', () => {
  it('dispatches requests while seats are free, and the next when one finishes', () => {
    const play = new Play(2);
    expect(['a', 'b', 'c', 'd'].map((name) => play.arrive(name, 'one'))).toEqual(['runs', 'runs', 'waits', 'waits']);
    play.finish('b');
    play.finish('a');
    expect(play.started).toEqual(['c', 'd']);
    expect(play.set).toMatchObject({ running: 2, waiting: 0, seatsInUse: 2, seatsWaiting: 0 });
  });

  it('refuses at once without queues, and when the queues of a flow are full', () => {
    const rejecting = new Play(1, 'reject');
    expect([rejecting.arrive('a', 'one'), rejecting.arrive('b', 'one')]).toEqual(['runs', 'refused']);
    const queuing = new Play(1);
    const outcomes = Array.from({ length: 60 }, (_, i) => queuing.arrive(`r${i}`, 'one'));
    // Four queues of ten, and the one that runs.
    expect(outcomes.filter((outcome) => outcome === 'refused')).toHaveLength(60 - 41);
  });

  it('serves a light flow promptly while another floods the level', () => {
    const play = new Play(2);
    for (let i = 0; i < 40; i++) {
      play.arrive(`flood-${i}`, 'flood');
    }
    play.arrive('modest', 'modest');
    const running = ['flood-0', 'flood-1'];
    for (let served = 0; !play.started.includes('modest'); served++) {
      expect(served).toBeLessThan(8);
      play.nowSeconds += 0.01;
      play.finish([...running, ...play.started][served] as string);
    }
  });

  it('gives flows equal shares of the seats, whatever their requests cost', () => {
    const play = new Play(4, { queues: 64, handSize: 1, queueLengthLimit: 500 });
    const flows = ['narrow', 'wide'];
    for (let i = 0; i < 400; i++) {
      for (const flow of flows) {
        play.arrive(`${flow}-${i}`, flow, flow === 'wide' ? 4 : 1);
      }
    }
    const seatSeconds = { narrow: 0, wide: 0 };
    let running = ['narrow-0'];
    for (let step = 0; step < 150; step++) {
      play.nowSeconds += 0.003;
      const over = running;
      const before = play.started.length;
      for (const name of over) {
        play.finish(name);
      }
      for (const name of over) {
        seatSeconds[name.startsWith('wide') ? 'wide' : 'narrow'] += name.startsWith('wide') ? 4 : 1;
      }
      running = play.started.slice(before);
    }
    expect(seatSeconds.wide / seatSeconds.narrow).toBeGreaterThan(0.7);
    expect(seatSeconds.wide / seatSeconds.narrow).toBeLessThan(1.5);
  });

  it('runs a request that is wider than the level alone', () => {
    const play = new Play(2);
    expect([play.arrive('a', 'one'), play.arrive('wide', 'two', 5), play.arrive('b', 'one')]).toEqual([
      'runs',
      'waits',
      'waits',
    ]);
    play.finish('a');
    expect(play.started).toHaveLength(1);
    play.finish(play.started[0] as string);
    expect(play.started.toSorted()).toEqual(['b', 'wide']);
  });

  it('removes a cancelled request and dispatches those behind it', () => {
    const play = new Play(1);
    play.arrive('a', 'one');
    play.arrive('b', 'one');
    play.leave('b');
    play.finish('a');
    expect(play.started).toEqual([]);
    expect(play.set).toMatchObject({ running: 0, waiting: 0, seatsInUse: 0, seatsWaiting: 0 });
  });

  it('dispatches when it gets more seats, also from removed queues', () => {
    const play = new Play(1);
    for (const name of ['a', 'b', 'c', 'd']) {
      play.arrive(name, name);
    }
    play.set.configure(3, { ...queuing, queues: 1, handSize: 1 }, 0);
    expect(play.started).toHaveLength(2);
    play.finish('a');
    expect(play.started.toSorted()).toEqual(['b', 'c', 'd']);
  });
});
