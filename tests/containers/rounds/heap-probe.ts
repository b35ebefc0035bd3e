// Every daemon loads this through NODE_OPTIONS. At SIGUSR2 it collects garbage, and writes down what is left.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getHeapSpaceStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

process.on('SIGUSR2', () => {
  setFlagsFromString('--expose-gc');
  runInNewContext('gc(); gc()');
  // Compiled code grows for as long as V8 finds functions to optimize.
  const spaces = getHeapSpaceStatistics().filter(({ space_name }) => !/code|trusted/.test(space_name));
  const usedBytes = spaces.reduce((sum, { space_used_size }) => sum + space_used_size, 0);
  writeFileSync(join(process.env['HEAP_PROBE_FOLDER'] ?? '', String(process.pid)), `${usedBytes}\n`);
});
