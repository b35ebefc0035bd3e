import { CommandError } from '../errors/command-error.ts';
import { booleanOf } from './booleans.ts';

export type DryRun = 'none' | 'server' | 'client';

/** Booleans are the legacy values for client and none. */
export function parseDryRun(text: string): DryRun {
  const legacy = booleanOf(text);
  if (legacy !== undefined) {
    return legacy ? 'client' : 'none';
  }
  if (text === 'none' || text === 'server' || text === 'client') {
    return text;
  }
  throw new CommandError(`Invalid dry-run value (${text}). Must be "none", "server", or "client".`);
}

export function dryRunSuffix(strategy: DryRun): string {
  return strategy === 'none' ? '' : strategy === 'server' ? ' (server dry run)' : ' (dry run)';
}
