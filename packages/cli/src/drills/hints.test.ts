// A student who does what the hints say must pass the check. So they name each step of the solution that the student
// cannot infer from the mistake itself.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allDrills, loadDrill } from './catalog.ts';

const context = { root: join(import.meta.dirname, '../../../..') };
/** Enough for every variant on every machine. */
const SEEDS = 6;

/** If a solution matches the first, its hints must match the second. */
const steps: readonly (readonly [solution: RegExp, hints: RegExp])[] = [
  [/systemctl restart kubelet/, /restart (the|that) kubelet/],
  [/systemctl restart containerd/, /restart containerd/],
  [/kill -KILL/, /restart/],
  [/mv \S+\/manifests\/\S+ \/root/, /stop/i],
  [/delete pods/, /delete the pods/],
  [/kubectl .*scale/, /scale/],
  [/kubectl drain/, /drain/i],
  [/patch poddisruptionbudget/, /allow one disruption/],
  [/nft delete table/, /delete the table/i],
  [/rm \/etc\/sysctl.d/, /remove the file/],
  [/upload-config/, /ConfigMap kubeadm-config/],
  [/etcdctl compaction/, /compact/i],
  [/etcdctl defrag/, /defragment/],
  [/alarm disarm/, /disarm the alarm/],
];

/** What hints must quote, if a solution has it. */
const quoted =
  /systemctl (daemon-reload|enable|unmask)|rollout restart|uncordon|member (add|remove)|kubeadm (certs renew \S+|upgrade node)|--force-new-cluster|--initial-cluster-state=existing/g;

function missingFromHints({ solution, hints }): readonly string[] {
  const whole = solution.map(({ run }) => run).join('\n');
  const script = whole.replace(/# This only ends the back-offs.*\n.*/g, '').replaceAll('\\\n', '');
  const restoreFlags = /etcdutl snapshot restore.*/.exec(script)?.[0].match(/--[a-z-]+/g) ?? [];
  const text = hints.join('\n');
  return [
    ...steps.filter(([step, hint]) => step.test(script) && !hint.test(text)).map(([step]) => step.source),
    ...[...(script.match(quoted) ?? []), ...restoreFlags].filter((words) => !text.includes(words)),
  ];
}

test.each(allDrills(context))('the hints of $name name the steps of its solution', ({ name }) => {
  const variants = Array.from({ length: SEEDS }, (_, seed) => loadDrill(context, name, seed));
  expect([...new Set(variants.flatMap(missingFromHints))]).toEqual([]);
});
