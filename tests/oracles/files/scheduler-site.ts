import { join } from 'node:path';
import { nodePlatform } from '@wherry/client';
import { type Host, parseFlags } from '@wherry/daemon';
import { connectExtender } from '../../../packages/scheduler/src/extenders/connect.ts';
import { flags } from '../../../packages/scheduler/src/flags.ts';
import { runScheduler as runOurScheduler } from '../../../packages/scheduler/src/run.ts';
import { fetchOfficial } from '../../harness/official-programs.ts';
import { type Observer, runOfficial, runWherry } from './daemons.ts';
import type { Places } from './places.ts';
import type { Outcome, Side } from './subject.ts';

/** Runs one side's scheduler without a port of its own. */
export async function runScheduler(
  side: Side,
  given: readonly string[],
  places: Places,
  observer: Observer,
): Promise<Outcome> {
  const args = [...given, '--secure-port=0'];
  if (side === 'wherry') {
    return runWherry((host) => startOurs(args, host), observer);
  }
  const outcome = await runOfficial([join(await fetchOfficial(), 'kube-scheduler'), ...args], observer);
  return outcome.kind === 'exits' ? { ...outcome, message: places.hide(outcome.message) } : outcome;
}

function startOurs(args: readonly string[], host: Host): Promise<void> {
  return runOurScheduler(parseFlags(flags, args), host, {
    ...nodePlatform(host),
    loaded: (module) => module,
    async connectExtenders(configured) {
      const connected = configured.map((each) => connectExtender(each, host));
      for (const { close } of connected) {
        host.scope.onClose(close);
      }
      return connected.map(({ extender }) => extender);
    },
  });
}
