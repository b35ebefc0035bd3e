import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readDocuments } from '@wherry/client';
import { repository } from '../../harness/repository.ts';
import { succeed } from '../../harness/run.ts';
import { unpackedPackage } from '../../harness/unpacked-package.ts';

export const IMAGE = 'wherry-test/prometheus:1';
/** Debian 12 builds it without Kubernetes' discovery, and conda-forge's is too old for EndpointSlices. */
export const program = async (name) => join(await unpackedPackage(name, 'trixie'), 'usr/bin', name);

/** Prometheus with its libraries, and busybox. */
export async function makeImage(folder: string): Promise<void> {
  const script = `mkdir -p image/bin; cd image
    cp "$0" "$(command -v busybox)" bin; ln -sf busybox bin/sh
    cp -L --parents $(ldd bin/prometheus | grep -o '/[^ ]*') .
    tar -c . | docker import --change 'ENTRYPOINT ["/bin/prometheus"]' - ${IMAGE}`;
  await succeed('sh', ['-ec', script, await program('prometheus')], { cwd: folder, timeoutMs: 300_000 });
}

/**
 * examples/prometheus.yaml with the local image. kube-prometheus also scrapes /metrics/slis, and may discover by
 * EndpointSlices, so each job is repeated in those ways under the label `variant`.
 */
export function manifest(): string {
  const objects = readDocuments(readFileSync(join(repository, 'examples/prometheus.yaml')));
  const { data } = objects.find(({ kind }) => kind === 'ConfigMap');
  const [{ scrape_configs: jobs }] = readDocuments(Buffer.from(data['prometheus.yml']));
  const variant = (name, job) => ({
    ...job,
    job_name: `${job.job_name}-${name}`,
    relabel_configs: [
      { target_label: 'job', replacement: job.job_name },
      ...job.relabel_configs,
      { target_label: 'variant', replacement: name },
    ],
  });
  const bySlices = jobs
    .filter((job) => job.kubernetes_sd_configs[0].role === 'endpoints')
    .map((job) => JSON.parse(JSON.stringify(job).replace(/(?<="|_)endpoints?(?="|_)/g, 'endpointslice')));
  const slis = jobs.filter((job) => job.scheme === 'https' && job.metrics_path === undefined);
  const scrape_configs = [
    ...jobs,
    ...bySlices.map((job) => variant('slices', job)),
    ...slis.map((job) => variant('slis', { ...job, metrics_path: '/metrics/slis' })),
  ];
  data['prometheus.yml'] = JSON.stringify({ global: { scrape_interval: '5s' }, scrape_configs });
  objects.find(({ kind }) => kind === 'Deployment').spec.template.spec.containers[0].image = IMAGE;
  return JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
}
