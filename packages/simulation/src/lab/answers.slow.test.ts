// Experiments as a newcomer writes them, without any `phase`, and the lines with which their results begin.
import { answerOf, answerParagraphs, tellStory } from '@wherry/lab';
import { expect, test } from 'vitest';
import { play } from '../testing/play.ts';

const create = { run: 'create deployment web --image nginx --replicas 2' };
const ready = { until: { pods: 'app=web', ready: 2 } };
const unreachable = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'guard' },
  webhooks: [
    {
      name: 'guard.example.com',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { namespace: 'default', name: 'gone' } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    },
  ],
};

test.each([
  [
    'a webhook refuses every pod',
    [{ apply: [unreachable] }, { run: 'create configmap other' }, create, { wait: '30s' }],
    [
      /^The cause was the step “apply ValidatingWebhookConfiguration guard”, and then “wherry create deployment web [^”]*”\.$/m,
      /requests to create pods were refused .* the webhook "guard.example.com" failed/,
      /Deployment web had no ready pod for 30s, until the end/,
    ],
  ],
  [
    'a quota stops a scale-up',
    [
      create,
      { run: 'create quota small --hard pods=3' },
      ready,
      { run: 'scale deployment web --replicas 5' },
      { until: { pods: 'app=web', ready: 5 }, within: '20s' },
    ],
    [
      /^The cause was the step “wherry create quota small .*”, and then “wherry scale /,
      /^The step “until 5 pods app=web are ready” failed: not within 20s: 3 of 3 .*its pods cannot be created/m,
      /because of the quota "small"/,
    ],
  ],
  [
    'a rollout stalls',
    [create, ready, { run: 'set resources deployment/web --requests cpu=100' }, { wait: '30s' }],
    [
      /^The cause was the step “wherry set resources /,
      /rollout of Deployment web was unfinished at the end, after 30s: .*Insufficient cpu/,
    ],
  ],
  [
    'a taint evicts all pods',
    [
      create,
      { run: 'expose deployment web --port 80' },
      { until: { endpoints: 'default/web', count: 2 } },
      { run: 'taint node node-1 a=b:NoExecute' },
      { wait: '20s' },
    ],
    [
      /^The cause was the step “wherry taint node node-1 a=b:NoExecute”\.$/m,
      /Service web had no ready endpoint for 20s/,
      /2 pods of Deployment web were evicted because of a taint/,
    ],
  ],
  [
    'a container crashes',
    [{ run: 'create deployment web --image busybox -- sh -c "sleep 1; exit 3"' }, { wait: '1m' }],
    [/Deployment web had no ready pod .*CrashLoopBackOff/, /had \d restarts of a container, after exit code 3/],
  ],
  [
    'a pod waits for a scheduler, which a condition names by its kind',
    [
      { fault: 'kill', target: 'scheduler', for: '10s' },
      { until: { daemon: 'scheduler', state: 'gone' }, within: '1s' },
      create,
      ready,
    ],
    [
      /^scheduler-1 was killed, and stayed down for 10s\./,
      /a pod waited for the scheduler/,
      /^The largest wait was .*Lease.*scheduler-1/m,
    ],
  ],
  [
    'a lost node keeps its pods ready until it is missed',
    [create, ready, { fault: 'disconnect-node', target: 'node-1', for: '2m' }, { wait: '70s' }],
    [/Deployment web had no reachable pod for 1m10s, until the end\. Its status showed that for only [12]\d(\.\d)?s,/],
  ],
  [
    'a fault spares the pods of a node whose name a step has saved',
    [
      create,
      ready,
      { run: 'get nodes -o name', matches: 'node/(.*)', saveAs: 'node' },
      { fault: 'pause', target: 'scheduler', for: '2s' },
      { assert: { pods: 'app=web', ready: 2, onNode: '{{node}}' }, for: '3s' },
    ],
    [/^scheduler-1 was frozen for 2s\.\nDeployment web never fell short of ready pods\.$/],
  ],
])('%s', async (title, steps, wanted) => {
  const result = await play(JSON.stringify({ title, cluster: { nodes: 1 }, steps }));
  const lines = answerParagraphs(answerOf(result, tellStory(result))).flat();
  for (const pattern of wanted) {
    expect(lines.join('\n')).toMatch(pattern);
  }
});
