import { nodeMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { withJournal } from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { JournalFile } from './journal-file.ts';
import { readVisit } from './visit-record.ts';

type Connect = Context['machine']['connect'];

/**
 * Connects the command of a step, so that the end of its run can take its writes back.
 * @throws Failure if the run has ended, or its kubeconfig has come to name another cluster
 */
export async function connectWithJournal(
  context: Context,
  folder: string,
  ...[caller, flags]: Parameters<Connect>
): ReturnType<Connect> {
  const place = { name: '', folder };
  const visit = readVisit(place);
  if (typeof visit === 'string') {
    throw new Failure('The run of this command has ended');
  }
  const connected = await nodeMachine.connect(caller, flags);
  if (connected.connection.server === visit.server) {
    return {
      ...connected,
      transport: withJournal(connected.transport, new JournalFile(context, place), context.clock),
    };
  }
  const { kubeconfig = visit.kubeconfig, context: chosen, cluster, server } = flags;
  if (kubeconfig === visit.kubeconfig && (chosen ?? cluster ?? server) === undefined) {
    await connected.transport.close();
    throw new Failure(
      `The run began on ${visit.server}, but ${kubeconfig} now leads to ${connected.connection.server}`,
    );
  }
  return connected;
}
