import type { Deployment, HorizontalPodAutoscaler } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { cluster } from './shared-cluster.ts';

const namespace = 'autoscaling';

/** Keeps half a CPU busy, as far as it may, until it is told to rest. */
const program = `
const rests = () => require('node:fs').existsSync('/tmp/rest');
const work = () => {
  const end = Date.now() + 50;
  while (!rests() && Date.now() < end);
  setTimeout(work, 50);
};
work();`;

const deployment = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'busy', namespace },
  spec: {
    selector: { matchLabels: { app: 'busy' } },
    template: {
      metadata: { labels: { app: 'busy' } },
      spec: {
        terminationGracePeriodSeconds: 0,
        containers: [
          {
            name: 'main',
            image: 'wherry/echo:1',
            command: ['node', '-e', program],
            resources: { requests: { cpu: '50m' }, limits: { cpu: '100m' } },
          },
        ],
      },
    },
  },
};

const autoscaler = {
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  metadata: { name: 'busy', namespace },
  spec: {
    minReplicas: 1,
    maxReplicas: 2,
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'busy' },
    metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }],
  },
};

describe('resource metrics and horizontal autoscaling', () => {
  const replicas = async () => (await cluster.get<Deployment>(['deployment', 'busy', '-n', namespace])).spec?.replicas;

  beforeAll(async () => {
    await cluster.kubectlOk(['create', 'namespace', namespace]);
    await cluster.apply(JSON.stringify(deployment));
    await cluster.kubectlOk(['rollout', 'status', 'deployment/busy', '-n', namespace, '--timeout=60s']);
  });
  afterAll(() => cluster.kubectlOk(['delete', 'namespace', namespace]));

  it('kubectl top reports every node and pods', async () => {
    await eventually('all nodes are told of', async () => {
      const lines = (await cluster.kubectlOk(['top', 'nodes', '--no-headers'])).trim().split('\n');
      expect(lines.map((line) => line.split(/\s+/)[0])).toEqual(['node-1', 'node-2', 'node-3']);
      expect(lines.every((line) => /\s\d+m\s+\d+%\s+\d+Mi\s+\d+%/.test(line))).toBe(true);
    });
    await eventually('the pod is told of', async () =>
      expect(await cluster.kubectlOk(['top', 'pods', '-n', namespace, '--containers'])).toMatch(
        /busy-\S+\s+main\s+[1-9]\d*m\s+\d+Mi/,
      ),
    );
  });

  it('a busy Deployment scales up, and scales down once idle', async () => {
    await cluster.apply(JSON.stringify(autoscaler));
    await eventually('it has grown', async () => expect(await replicas()).toBe(2));
    await eventually('it says why', async () => {
      const { status } = await cluster.get<HorizontalPodAutoscaler>(['hpa', 'busy', '-n', namespace]);
      expect(status?.conditions).toContainEqual(expect.objectContaining({ type: 'ScalingActive', status: 'True' }));
    });
    await cluster.kubectlOk(['rollout', 'status', 'deployment/busy', '-n', namespace, '--timeout=60s']);
    const pods = (await cluster.kubectlOk(['get', 'pods', '-n', namespace, '-o', 'name'])).trim().split('\n');
    for (const pod of pods) {
      const rest = "require('node:fs').writeFileSync('/tmp/rest', '')";
      await cluster.kubectlOk(['exec', '-n', namespace, pod, '--', 'node', '-e', rest]);
    }
    await eventually('it has shrunk', async () => expect(await replicas()).toBe(1));
    const rescales = ['get', 'events', '-n', namespace, '--field-selector', 'reason=SuccessfulRescale'];
    await eventually('both are told', async () => {
      const events = await cluster.kubectlOk(rescales);
      expect(events).toContain('New size: 2; reason: cpu resource utilization (percentage of request) above target');
      expect(events).toContain('New size: 1; reason: All metrics below target');
    });
  });
});
