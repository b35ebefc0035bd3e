import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { eventually } from '../../harness/eventually.ts';
import { longTimersOf } from '../../harness/long-timers.ts';
import { fetchInPod, fetchText, rolledOut } from '../docker/echo-app.ts';
import { ComposeCluster, composeProgram, nameOf, workers } from './compose-cluster.ts';

const program = await composeProgram();
const cluster = new ComposeCluster(program ?? '', longTimersOf);

describe.skipIf(program === undefined)('the cluster of docker-compose.yml', () => {
  beforeAll(() => cluster.start());
  afterAll(() => cluster.close());

  it('works as soon as `up -d --wait` has returned', async () => {
    expect([...(await cluster.readyNodes()).keys()].sort()).toEqual(workers);
    expect(await cluster.kubectlOk(['get', 'serviceaccount/default', '-o', 'name'])).toContain('default');
    expect(await cluster.kubectlOk(['get', 'pods,daemonsets', '--all-namespaces', '-o', 'name'])).toBe('');
  });

  it.each(['store-1', 'apiserver-1', 'balancer', 'scheduler-1', 'controller-manager-2', 'dns'])(
    'lets %s be nobody, who may do nothing and write nowhere but to its volume',
    async (service) => {
      const status = await cluster.inside(service, 'cat /proc/1/status');
      expect(status).toMatch(/^Uid:\t65532\t/m);
      for (const set of ['CapEff', 'CapPrm', 'CapBnd']) {
        expect(status).toContain(`${set}:\t0000000000000000`);
      }
      expect(status).toContain('NoNewPrivs:\t1');
      expect(await cluster.inside(service, 'busybox touch /x /tmp/x /credentials/x 2>&1 || :')).toMatch(
        /(Read-only file system[\s\S]*){3}/,
      );
    },
  );

  it('gives each service the credentials of its own role only', async () => {
    const files = async (service: string) =>
      (await cluster.inside(service, 'cd /credentials && ls')).trim().split('\n').sort();
    expect(await files('store-2')).toEqual(['ca.crt', 'peer.crt', 'peer.key', 'server.crt', 'server.key']);
    expect(await files('scheduler-1')).toEqual(['ca.crt', 'kubeconfig', 'scheduler.crt', 'scheduler.key']);
    expect(await files('balancer')).toEqual(['ca.crt']);
    expect(await files('worker-3')).toEqual([
      'ca.crt',
      'kubelet.conf',
      'kubelet.crt',
      'kubelet.key',
      'local-path.conf',
      'proxy.conf',
    ]);
    expect(await files('apiserver-2')).not.toContain('ca.key');
  });

  it('serves the README’s tour', async () => {
    await cluster.kubectlOk(['apply', '-f', 'examples/echo.yaml']);
    await rolledOut(cluster, 'default');
    expect(new Set((await cluster.readyPods()).map(({ spec }) => spec?.nodeName))).toEqual(new Set(workers));
    await cluster.serves(3);
    const [pod] = await cluster.readyPods();
    await eventually('the name of the Service answers', async () =>
      expect(await fetchInPod(cluster, 'default', nameOf(pod), 'http://echo')).toMatch(/^Hello from/),
    );
    expect(await cluster.kubectlOk(['logs', nameOf(pod)])).toContain('listening');
    await cluster.kubectlOk(['scale', 'deployment/echo', '--replicas=5']);
    await rolledOut(cluster, 'default');
    await cluster.kubectlOk(['set', 'image', 'deployment/echo', 'echo=wherry/echo:2']);
    await rolledOut(cluster, 'default');
    await eventually('only the new version answers', async () =>
      expect(await fetchText(cluster.echoUrl)).toContain('version 2'),
    );
    await cluster.serves(5);
  });
});
