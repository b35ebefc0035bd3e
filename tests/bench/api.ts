import { parseArgs } from 'node:util';
import { fanOut } from './api/fan-out.ts';
import { lists } from './api/lists.ts';
import { changes, creates, gets } from './api/requests.ts';
import { starts } from './api/starts.ts';
import { Comparison, comparisonFlags } from './plane/comparison.ts';

const parts = { creates, changes, gets, lists, 'fan-out': fanOut, starts };

/**
 * The API server: `npm run bench -- api [creates changes gets lists fan-out starts] [--profile apiserver]`.
 * Compares Wherry's API server, on its store and on etcd, with the official one on etcd. All use durable writes, TLS
 * and client certificates.
 */
export async function run(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArgs({ args: [...args], options: comparisonFlags, allowPositionals: true });
  await using comparison = await Comparison.of(['wherry', 'on-etcd'], 'official', values);
  for (const [name, part] of Object.entries(parts)) {
    if (positionals.length > 0 && !positionals.includes(name)) continue;
    for (const plane of comparison.planes) await plane.serveAnew();
    await part(comparison);
  }
}
