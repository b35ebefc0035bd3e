// The commands of each chapter, on the cluster that the playground opens with.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { repository } from '../harness/repository.ts';
import { simulatedCluster } from './cluster.ts';
import { exercises } from './copy.ts';

/** What each chapter says that its commands show, in order. A line fails just if its comment says so. */
const shows = {
  '1-store': [/ leader /, /configmap\/note labeled/, /ECONNREFUSED/],
  '2-api-server': [
    /kubernetes-admin/,
    /Forbidden/,
    /dnsPolicy.*tolerations.*kube-api-access/s,
    /is invalid/,
    /Conflict/,
    /FailedCreate +ReplicaSet.*exceeded quota/,
  ],
  '3-watches': [/"name":"a"/, /"type":"ADDED"/, /ADDED.*Pending.*MODIFIED/s],
  '4-controllers': [
    /successfully rolled out/,
    /deployment-controller echo/,
    / 3 +3 +3 /,
    /(echo\S+ +1\/1 +Running.*){3}/s,
    / 3 +3 +3 /,
  ],
  '5-scheduler': [/Pending/, /1 node\(s\) were unschedulable, 2 Insufficient cpu/, /big\S+ +1\/1 .* node-3/],
  '6-kubelet': [/CrashLoopBackOff/, /Back-off restarting/, /Running +0 .* node-1/, /Running +1 .* node-1/],
  '7-services': [/8080/, /Hello from/, /Hello from/, /Failed to connect/, /Hello from/],
  '8-failures': [
    /ECONNREFUSED/,
    /Hello from/,
    /node-2 +NotReady.*Running[^\n]* node-2/s,
    /Terminating.* node-2/,
    /no heartbeat/,
  ],
};

test.each(exercises)('the commands of chapter %s show what it says', async (chapter) => {
  const page = readFileSync(join(repository, `docs/learn/${chapter}.md`), 'utf8');
  const lines = /## Try it in the playground\n.*?```sh\n(.*?)\n```/s.exec(page)[1].split('\n');
  const files = { 'echo.yaml': readFileSync(join(repository, 'examples/echo.yaml'), 'utf8') };
  const { run, attempt } = await simulatedCluster({ stores: 3, nodes: 3 }, files);
  await run('kubectl apply -f echo.yaml && kubectl rollout status deployment/echo && sleep 2');
  const unseen = [...shows[chapter]];
  for (const line of lines) {
    const { code, output } = await attempt(line);
    expect(code !== 0, `${line}\n${output}`).toBe(line.includes('# fails'));
    if (unseen[0]?.test(output)) unseen.shift();
  }
  expect(unseen).toEqual([]);
});
