// npm run oracle -- [suite…] [--kind KIND] [--case NAME] [--share N] [--keep]
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { officialApiServerProgram } from '../../harness/official-programs.ts';
import { repository } from '../../harness/repository.ts';
import { readAccepted, verdictOn } from './accepted.ts';
import { compareServers, prepareServers } from './compare-servers.ts';
import { clientsOf, directions, startServers, stopServers } from './servers.ts';
import { suites } from './suites/index.ts';
import { verdictText } from './verdict-text.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    kind: { type: 'string', multiple: true },
    case: { type: 'string', multiple: true },
    share: { type: 'string', default: '1' },
    keep: { type: 'boolean', default: false },
  },
});
const selection = { kinds: values.kind, names: values.case && new Set(values.case), share: Number(values.share) };
const accepted = readAccepted();
const program = await officialApiServerProgram();
if (program === undefined) {
  throw new Error('No official kube-apiserver: tests/oracles/README.md says where it comes from');
}
const servers = await startServers(program);
try {
  const folder = join(repository, '.cache/oracle');
  mkdirSync(folder, { recursive: true });
  const material = await prepareServers(servers);
  for (const name of positionals.length > 0 ? positionals : Object.keys(suites)) {
    const outcome = await compareServers(servers, material, name, selection);
    const verdict = verdictOn(outcome, accepted);
    const { outdated, unaccepted } = verdict;
    writeFileSync(join(folder, `${name}.txt`), verdictText(name, verdict));
    writeFileSync(join(folder, `${name}.json`), unaccepted.map((finding) => JSON.stringify(finding)).join('\n'));
    const compared = `${outcome.answerCount} answers and ${outcome.eventCount} events compared`;
    process.stdout.write(`${name}: ${compared}, ${unaccepted.length} differ, ${outdated.length} outdated\n`);
    if (unaccepted.length + outdated.length > 0) {
      process.exitCode = 1;
    }
  }
} finally {
  for (const server of clientsOf(servers)) {
    server.close();
  }
  if (values.keep) {
    process.stdout.write(directions());
  } else {
    await stopServers();
  }
}
