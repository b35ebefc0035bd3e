import type { Resource, Stored } from '@wherry/api';
import { type DeleteOptions, OwnWrites } from '@wherry/client';
import type { ControllerParts } from './runtime/controller.ts';
import { Sync } from './runtime/sync.ts';

class ForgottenWrites extends OwnWrites {
  override settled(ownerKey: string): boolean {
    this.forget(ownerKey);
    return true;
  }
}

class ForcedDeletes extends Sync {
  override delete(resource: Resource, object: Stored, options: DeleteOptions = {}): Promise<void> {
    return super.delete(resource, object, { ...options, gracePeriodSeconds: 0 });
  }
}

/** Wrong parts that `--bug` puts in the place of the right ones, for the failure lab. */
export const bugs: Readonly<Record<string, ControllerParts>> = {
  'ignore-own-writes': { OwnWrites: ForgottenWrites },
  'force-delete-pods': { Sync: ForcedDeletes },
};
