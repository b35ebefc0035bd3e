import { type ChildProcess, spawn } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { condaPrograms } from '../../../harness/conda-programs.ts';
import { eventually } from '../../../harness/eventually.ts';
import { run, succeed } from '../../../harness/run.ts';
import { freePorts } from '../../../harness/store-processes.ts';
import { cluster } from '../shared-cluster.ts';

const NAMESPACE = 'go-programs';
const MANIFEST = `
apiVersion: v1
kind: Service
metadata: { name: web, namespace: ${NAMESPACE} }
spec: { selector: { app: web }, ports: [{ name: http, port: 80, targetPort: 8080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: web, namespace: ${NAMESPACE} }
spec:
  ingressClassName: traefik
  rules:
    - host: web.test
      http: { paths: [{ path: /, pathType: Prefix, backend: { service: { name: web, port: { name: http } } } }] }
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: traefik }
spec: { controller: traefik.io/ingress-controller }
`;

const programs = await condaPrograms([
  'coredns=1.8.4',
  'k9s=0.50.18',
  'prometheus=2.34.0',
  'stern=1.34.0',
  'traefik=3.7.1',
]);

/** Third-party programs built on client-go versions that are one to five years older than Wherry's API. */
describe.skipIf(programs === undefined)('programs written in Go', { timeout: 120_000 }, () => {
  const path = (name: string) => join(programs ?? '', name);
  const file = (name: string, text: string) => {
    writeFileSync(join(cluster.home, name), text);
    return join(cluster.home, name);
  };
  const running: ChildProcess[] = [];
  const start = (name: string, args: readonly string[]) => {
    const environment = { ...process.env, KUBECONFIG: cluster.kubeconfig, HOME: cluster.home };
    const child = spawn(path(name), args, { env: environment, cwd: cluster.home, stdio: 'ignore' });
    running.push(child);
  };
  const podNames = async () => {
    const pods = await cluster.kubectlOk(['get', 'pods', '-n', NAMESPACE, '-o', 'name']);
    return pods.trim().replaceAll('pod/', '').split('\n');
  };

  beforeAll(async () => {
    await cluster.kubectlOk(['create', 'namespace', NAMESPACE]);
    await cluster.kubectlOk(['create', 'deployment', 'web', '--image=web', '--replicas=2', '-n', NAMESPACE]);
    await cluster.apply(MANIFEST);
    await cluster.kubectlOk(['rollout', 'status', 'deployment/web', '-n', NAMESPACE]);
  });

  afterAll(async () => {
    for (const child of running) {
      const ended = once(child, 'exit');
      if (child.exitCode === null && child.kill('SIGKILL')) {
        await ended;
      }
    }
    await cluster.kubectl(['delete', 'namespace', NAMESPACE]);
    await cluster.kubectl(['delete', 'ingressclass', 'traefik']);
  });

  it('k9s shows pods', async () => {
    const environment = { KUBECONFIG: cluster.kubeconfig, HOME: cluster.home, TERM: 'xterm' };
    const shown = async () => {
      // k9s needs the terminal. Without --foreground, `timeout` moves it to the background, where its first terminal
      // access stops it, unless the shell (`$SHELL`, or sh) happened to exec the command.
      const screen = `stty rows 40 cols 150; timeout --foreground 5 ${path('k9s')} --readonly --namespace ${NAMESPACE}`;
      return (await run('script', ['-qc', screen, '/dev/null'], { environment })).stdout;
    };
    await eventually('both pods are on the screen', async () => {
      const screen = await shown();
      for (const name of await podNames()) {
        expect(screen).toContain(name);
      }
    });
  });

  it('stern finds the pods whose logs it follows', async () => {
    const args = ['--kubeconfig', cluster.kubeconfig, '--namespace', NAMESPACE, 'web', '--no-follow'];
    const { code, stderr } = await run(path('stern'), args);
    expect(code).toBe(0);
    for (const name of await podNames()) {
      expect(stderr).toContain(`+ ${name}`);
    }
  });

  it('CoreDNS answers for services, also for new ones', async () => {
    const [port = 0] = await freePorts(1);
    const kubernetes = `kubernetes cluster.local {\n kubeconfig ${cluster.kubeconfig}\n }`;
    start('coredns', ['-conf', file('Corefile', `cluster.local:${port} {\n ${kubernetes}\n}\n`)]);
    const resolver = new Resolver({ timeout: 1000, tries: 1 });
    resolver.setServers([`127.0.0.1:${port}`]);
    const isRight = async (name: string) => {
      const address = await cluster.kubectlOk([
        'get',
        'service',
        name,
        '-n',
        NAMESPACE,
        '-o',
        'jsonpath={.spec.clusterIP}',
      ]);
      await eventually(`${name} has its address`, async () => {
        expect(await resolver.resolve4(`${name}.${NAMESPACE}.svc.cluster.local`)).toEqual([address]);
      });
    };
    await isRight('web');
    await cluster.kubectlOk(['create', 'service', 'clusterip', 'later', '--tcp=80', '-n', NAMESPACE]);
    await isRight('later');
  });

  it('Prometheus discovers nodes, services and pods', async () => {
    const [port = 0] = await freePorts(1);
    const jobs = ['node', 'service', 'pod'].map((role) => ({
      job_name: role,
      kubernetes_sd_configs: [{ role, kubeconfig_file: cluster.kubeconfig }],
    }));
    const configuration = file('prometheus.yml', JSON.stringify({ scrape_configs: jobs }));
    const data = `--storage.tsdb.path=${join(cluster.home, 'prometheus')}`;
    start('prometheus', [`--config.file=${configuration}`, data, `--web.listen-address=127.0.0.1:${port}`]);
    await eventually('all pods are targets', async () => {
      const targets = await succeed('curl', ['-sf', `http://127.0.0.1:${port}/api/v1/targets`]);
      for (const name of await podNames()) {
        expect(targets).toContain(`"__meta_kubernetes_pod_name":"${name}"`);
      }
      expect(targets).toContain('"__meta_kubernetes_node_name"');
      expect(targets).toContain('"__meta_kubernetes_service_name":"web"');
    });
  });

  it('Traefik serves an Ingress and updates its status', async () => {
    const [web, admin] = await freePorts(2);
    start('traefik', [
      `--entrypoints.web.address=127.0.0.1:${web}`,
      `--entrypoints.traefik.address=127.0.0.1:${admin}`,
      '--api.insecure',
      '--providers.kubernetesingress',
      '--providers.kubernetesingress.ingressendpoint.ip=192.0.2.7',
    ]);
    const addresses = await cluster.kubectlOk([
      'get',
      'pods',
      '-n',
      NAMESPACE,
      '-o',
      'jsonpath={.items[*].status.podIP}',
    ]);
    await eventually('Traefik sends to both pods', async () => {
      const services = await succeed('curl', ['-sf', `http://127.0.0.1:${admin}/api/http/services`]);
      for (const address of addresses.split(' ')) {
        expect(services).toContain(`http://${address}:8080`);
      }
    });
    await cluster.kubectlOk([
      'wait',
      'ingress/web',
      `--namespace=${NAMESPACE}`,
      '--for=jsonpath={.status.loadBalancer.ingress[0].ip}=192.0.2.7',
    ]);
  });
});
