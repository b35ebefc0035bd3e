import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { run } from '../../harness/run.ts';
import { cluster } from './shared-cluster.ts';

const workload = (kind: string, apiVersion: string, name: string, image: string) => {
  const labels = { app: name };
  const selector = kind === 'Deployment' ? { matchLabels: labels } : labels;
  const containers = [{ name: 'main', image, ports: [{ containerPort: 80 }] }];
  const template = { metadata: { labels }, spec: { containers } };
  return JSON.stringify({ kind, apiVersion, metadata: { name }, spec: { replicas: 1, selector, template } });
};
const controller = workload('ReplicationController', 'v1', 'primary', 'agnhost:1');
const web = (image: string) => workload('Deployment', 'apps/v1', 'web', image);

/** The steps of sig-cli's conformance tests, in order: arguments, expected output, standard input. */
const steps: readonly (readonly [string, RegExp, string?])[] = [
  ['api-versions', /^v1$/m],
  ['create -f -', /replicationcontroller\/primary created/, controller],
  ['expose rc primary --name=rm2 --port=1234 --target-port=6379', /service\/rm2 exposed/],
  ['expose service rm2 --name=rm3 --port=2345 --target-port=6379', /service\/rm3 exposed/],
  ['scale rc primary --replicas=2 --timeout=1m', /scaled/],
  ['scale rc primary --current-replicas=2 --replicas=1 --timeout=1m', /scaled/],
  ['run one --image=httpd:1 --labels=run=one', /pod\/one created/],
  ['wait pod/one --for=condition=Ready --timeout=60s', /condition met/],
  ['patch pod one -p {"metadata":{"annotations":{"x":"y"}}}', /pod\/one patched/],
  ['label pod one testing-label=value', /pod\/one labeled/],
  ['get pod one -L testing-label', /TESTING-LABEL\s.*value/s],
  ['label pod one testing-label-', /pod\/one (?:un)?labeled/],
  ['set image pod/one one=httpd:2 --dry-run=server', /image updated \(server dry run\)/],
  ['get pod one -o jsonpath={.spec.containers[0].image}', /^httpd:1$/],
  ['apply -f -', /deployment.apps\/web created/, web('web:1')],
  ['diff -f -', /^-.*image: web:1\n\+.*image: web:2$/m, web('web:2')],
  ['apply -f -', /deployment.apps\/web configured/, web('web:2')],
  ['rollout status deployment/web --timeout=60s', /successfully rolled out/],
  ['rollout undo deployment/web', /rolled back/],
  ['rollout history deployment/web', /^3 /m],
  ['describe deployment web', /NewReplicaSet: +web-/],
  ['explain pods.spec.containers.image', /FIELD: +image <string>/],
  ['auth can-i create pods', /^yes$/m],
  ['logs one', /started/],
  ['get --raw /version', /"gitVersion": "v1\.35\./],
  ['delete pod one --grace-period=0 --force', /pod "one" force deleted/],
  ['get pod one --ignore-not-found', /^$/],
  ['drain node-1 --dry-run=client --force --ignore-daemonsets', /node\/node-1 (?:drained|cordoned)/],
];

/** @param program finds that version's kubectl */
export function testKubectl(version: string, program: () => Promise<string> | string): void {
  const namespace = `kubectl-${version.replace('.', '-')}`;

  it(`kubectl ${version} passes the steps of sig-cli’s conformance tests`, { timeout: 300_000 }, async () => {
    const home = join(cluster.home, namespace);
    mkdirSync(home, { recursive: true });
    const path = await program();
    const kubectl = async (line: string, input = ''): Promise<string> => {
      const environment = { KUBECONFIG: cluster.kubeconfig, HOME: home };
      const { stdout, stderr } = await run(path, [...line.split(' '), '-n', namespace], { environment, input });
      return `${stdout}${stderr}`;
    };
    expect(await kubectl('version')).toContain(`v${version}.`);
    expect(await kubectl(`create namespace ${namespace}`)).toContain('created');
    for (const [line, expected, input] of steps) {
      expect(await kubectl(line, input), line).toMatch(expected);
    }
    expect(await kubectl(`delete namespace ${namespace}`)).toContain('deleted');
  });
}
