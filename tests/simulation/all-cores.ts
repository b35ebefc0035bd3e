import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';

/**
 * Distributes `orders` to one worker per core.
 *
 * @param program replies to each message with one, and exits on `end`
 */
export async function runOnAllCores<Order, Result>(
  program: URL,
  orders: Iterable<Order>,
  onResult: (result: Result) => void,
): Promise<void> {
  const left = orders[Symbol.iterator]();
  const work = () =>
    new Promise<void>((resolve, reject) => {
      const worker = new Worker(program);
      const give = () => {
        const next = left.next();
        worker.postMessage(next.done === true ? 'end' : next.value);
      };
      worker.on('error', reject);
      worker.on('exit', () => resolve());
      worker.on('message', (result: Result) => {
        onResult(result);
        give();
      });
      give();
    });
  await Promise.all(Array.from({ length: availableParallelism() }, work));
}
