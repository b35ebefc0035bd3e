// npm run oracle -- [suite…] [--kind KIND] [--share N] [--keep]
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { officialApiServerProgram } from '../harness/official-apiserver.ts';
import { repository } from '../harness/repository.ts';
import { compareServers } from './compare-servers.ts';
import { classesOf, reportText } from './report.ts';
import { directions, startServers, stopServers } from './servers.ts';
import { suites } from './suites/index.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    kind: { type: 'string', multiple: true },
    share: { type: 'string', default: '1' },
    keep: { type: 'boolean', default: false },
  },
});
const program = await officialApiServerProgram();
if (program === undefined)
  throw new Error('No official kube-apiserver: tests/oracle/README.md says where it comes from');
const servers = await startServers(program);
try {
  const folder = join(repository, '.cache/oracle');
  mkdirSync(folder, { recursive: true });
  for (const name of positionals.length > 0 ? positionals : Object.keys(suites)) {
    const about = { kinds: values.kind, share: Number(values.share) };
    const { compared, findings } = await compareServers(servers, name, about);
    const classes = classesOf(findings);
    writeFileSync(join(folder, `${name}.txt`), reportText(classes));
    writeFileSync(join(folder, `${name}.json`), findings.map((finding) => JSON.stringify(finding)).join('\n'));
    process.stdout.write(
      `${name}: ${compared} answers compared, ${findings.length} differ in ${classes.length} ways\n`,
    );
  }
} finally {
  for (const server of Object.values(servers)) server.close();
  if (values.keep) process.stdout.write(directions());
  else await stopServers();
}
