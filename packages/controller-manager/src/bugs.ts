import { OwnWrites } from '@wherry/client';

class ForgottenWrites extends OwnWrites {
  override settled(ownerKey: string): boolean {
    this.forget(ownerKey);
    return true;
  }
}

/** Wrong parts that `--bug` puts in the place of the right ones, for the failure lab. */
export const bugs = { 'ignore-own-writes': { OwnWrites: ForgottenWrites } };
