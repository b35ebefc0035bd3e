// reconcile.mjs without its three bugs.
import { randomUUID } from 'node:crypto';

const ALREADY_EXISTS = 409;

export async function reconcile(account, api) {
  const { name, generation, finalizers = [], deletionTimestamp } = account.metadata;
  if (deletionTimestamp !== undefined) {
    // Repair 2: the write that ends the reminder comes last.
    await api.deleteSecrets(`account=${name}`);
    await api.setFinalizers(account, []);
    return;
  }
  if (finalizers.length === 0) {
    await api.setFinalizers(account, ['example.com/password']);
    return;
  }
  // Repair 3: each change of the spec raises the generation, so the present state tells that there was a change.
  await api.deleteSecrets(`account=${name},generation!=${generation}`);
  if (account.spec.locked) {
    return;
  }
  try {
    // Repair 1: with a fixed name, the API server refuses a second Secret, whatever any cache says.
    await api.createSecret({
      metadata: { name: `${name}-${generation}`, labels: { account: name, generation: String(generation) } },
      stringData: { password: randomUUID() },
    });
  } catch (error) {
    if (error.code !== ALREADY_EXISTS) {
      throw error;
    }
  }
}
