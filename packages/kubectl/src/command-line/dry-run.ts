import { CommandError } from '../errors/command-error.ts';

export type DryRun = 'none' | 'server' | 'client';

export function parseDryRun(text: string): DryRun {
  if (text === 'none' || text === 'server' || text === 'client') return text;
  throw new CommandError(`Invalid dry-run value (${text}). Must be "none", "server", or "client".`);
}

export function dryRunSuffix(strategy: DryRun): string {
  return strategy === 'none' ? '' : strategy === 'server' ? ' (server dry run)' : ' (dry run)';
}
