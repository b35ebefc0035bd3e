import { seedCommand } from '../seed-command.ts';
import { replayCommand } from './outcome.ts';
import { runSeed } from './run-seed.ts';

await seedCommand({ worker: new URL('./worker.ts', import.meta.url), replayCommand, runSeed, details: 'requests' });
