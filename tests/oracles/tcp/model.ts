// Plays a scenario on the model, on virtual time.
import { seededRandom } from '../../../packages/daemon/src/random/random.ts';
import type { TcpPath } from '../../../packages/daemon/src/tcp/path.ts';
import { TcpConnection } from '../../../packages/daemon/src/tcp/tcp-connection.ts';
import { Life } from '../../../packages/simulation/src/time/life.ts';
import { Timeline } from '../../../packages/simulation/src/time/timeline.ts';
import { KEEPALIVE, RUN_MS, type Scenario, WARM_UP_MS } from './scenarios.ts';
import { type Dial, type Outcome, outcomeOf, startClients } from './traffic.ts';

const LATENCY_MS = 0.05;

export async function playOnModel(scenario: Scenario, seed: number): Promise<Outcome> {
  const timeline = new Timeline(setImmediate);
  const clock = new Life(timeline);
  const random = seededRandom(seed);
  // The phase of the kernel's timers is chance.
  await timeline.advance(random.next() * 20_000);
  const open = new Set<TcpConnection>();
  let isFaulty = false;
  const dial: Dial = (onConnected, onFailure) => {
    const path: TcpPath = {
      clock,
      isClear: () => !isFaulty,
      loses: (from) =>
        isFaulty &&
        scenario.directions.includes(from === 'client' ? 'out' : 'in') &&
        random.next() * 100 < scenario.percent,
      isUnplugged: (side) => isFaulty && side === 'client' && scenario.lostAt === 'cable',
      carry: (_, arrive) => timeline.after(LATENCY_MS, arrive),
      onError: (side) => side === 'client' && onFailure(),
      onWait: () => undefined,
    };
    const tcp = new TcpConnection(path, {
      client: scenario.traffic === 'idle' ? { keepalive: KEEPALIVE } : {},
      server: {},
    });
    open.add(tcp);
    tcp.dial(() =>
      onConnected({
        toServer: (receive) => tcp.send('client', receive),
        toClient: (receive) => tcp.send('server', receive),
        close: () => {
          open.delete(tcp);
          tcp.stop();
        },
      }),
    );
  };
  const clients = startClients(scenario, clock, dial);
  await timeline.advance(WARM_UP_MS);
  isFaulty = true;
  for (const tcp of open) {
    tcp.checkPath();
  }
  await timeline.advance(scenario.faultMs);
  isFaulty = false;
  await timeline.advance(RUN_MS - scenario.faultMs);
  return outcomeOf(scenario, clients);
}
