import type { Need } from '@wherry/lab';

/** These commands change flags and files, which the end of a run cannot put back. */
const COMMANDS_OF_LAB_PROJECTS = ['up', 'down', 'store', 'pki'];

/** See `Cluster.whyNotForGuest`. */
export function whyNotForGuest(need: Need, hasHooks: boolean): string | undefined {
  if (typeof need === 'string') {
    const lacksHooks = !hasHooks && (need === 'hooks' || need === 'engine-link');
    return lacksHooks
      ? 'it needs fault hooks, which "WHERRY_FAULT_INJECTION=true docker compose up -d --wait" switches on'
      : undefined;
  }
  if (COMMANDS_OF_LAB_PROJECTS.includes(need.command)) {
    return 'it would change what the Compose file and the volumes hold';
  }
  return need.flags?.includes('--lose-data') ? '--lose-data would take the data in one of the volumes' : undefined;
}
