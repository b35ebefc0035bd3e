import { type Pod, resources } from '@wherry/api';
import { CommandError } from '../errors/command-error.ts';
import type { Session } from '../session/session.ts';
import { watchUntil } from '../session/watch-until.ts';

/**
 * @returns the first state of the pod for which `isDone` is true
 * @throws CommandError at the deadline, and when the pod is deleted
 */
export async function watchPodUntil(
  session: Session,
  { name = '', namespace = session.namespace }: { readonly name?: string; readonly namespace?: string },
  untilMs: number,
  isDone: (pod: Pod) => boolean,
): Promise<Pod> {
  let last: Pod = {};
  await watchUntil<Pod>(session, { resource: resources.pods, namespace, name }, { untilMs }, (pod) => {
    if (pod === undefined) {
      throw new CommandError(`Error from server (NotFound): pods "${name}" not found`, { plain: true });
    }
    last = pod;
    return isDone(pod);
  });
  return last;
}
