// Creates the server's own objects again after they were deleted, as `kubectl delete all --all` does to the Service
// default/kubernetes. The default roles are not among them: as upstream, only a start restores those.
// Upstream: systemnamespaces, kubernetesservice, defaultservicecidr and clusterauthenticationtrust in pkg/controlplane/controller.
import type { ApiObject, GroupResource } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import type { ControllerContext } from './context.ts';
import { createIfMissing } from './loopback-writes.ts';
import { Wakeups } from './wakeups.ts';

/** Objects of one resource that every cluster has. */
export interface SystemObjects {
  readonly resource: GroupResource;
  objects(): readonly ApiObject[];
  /** The period of upstream's controller. */
  readonly everyMs: number;
  /** Whether that controller also acts as soon as an object is deleted. */
  readonly isWatched?: boolean;
}

export async function restoreSystemObjects(
  { registry, kinds }: ControllerContext,
  { resource, objects, everyMs, isWatched }: SystemObjects,
  clock: Clock,
  logger: Logger,
  signal: AbortSignal,
): Promise<void> {
  const wakeups = new Wakeups(clock);
  if (isWatched) {
    registry.reader.onChange(resource, ({ current }) => {
      if (current === undefined) {
        wakeups.wake();
      }
    });
  }
  for (;;) {
    await wakeups.next(everyMs, signal);
    if (signal.aborted) {
      return;
    }
    for (const object of objects()) {
      const subject = { resource: resource.resource, name: object.metadata?.name };
      try {
        const isCreated = await createIfMissing(registry, kinds, resource.group, resource.resource, object);
        if (isCreated) {
          logger.info(subject, 'created a missing system object');
        }
      } catch (error) {
        logger.warn({ ...subject, err: error }, 'cannot create a missing system object');
      }
    }
  }
}
