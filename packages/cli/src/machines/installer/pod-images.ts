// The images of the pods that kubeadm starts, made from the machine's own files.
import { realpathSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Context, standIns, type UpstreamProgram } from '@wherry/clusters/home';
import { requireProgram } from '@wherry/daemon';
import { architectureOf, type ImageSource, type Layer, type LayerEntry, sandboxImage } from '@wherry/images';
import { Failure } from '@wherry/kubectl/failure';
import { PROGRAMS_FOLDER } from '../../bundles/programs.ts';
import { readTree } from '../../bundles/release.ts';
import { standInScript } from '../../daemons/stand-ins.ts';
import { filesOfPrograms, readEntries } from '../../images/program-files.ts';
import { sampleSources } from '../../images/sample-sources.ts';
import { isOldCoreDns, upstreamPrograms } from '../../official/outside-programs.ts';
import { addonImages } from './addon-images.ts';
import { imageName } from './archived-images.ts';
import { PROGRAMS, RELEASE_FOLDER, SCRIPTS } from './paths.ts';
import { versionOf } from './program-version.ts';

const proxyTools = [
  ...['iptables', 'ip6tables'].flatMap((name) => [name, `${name}-save`, `${name}-restore`]),
  ...['nft', 'conntrack', 'ip'],
];

/**
 * Returns the images of kubeadm's pods, of the add-ons and of the samples. They share the samples' first layer, with
 * Node.js, the C library and a shell.
 * @param references as `kubeadm config images list` prints them; an image may have several
 * @param next those of an upgrade, which have Wherry's programs whatever `official` says
 */
export async function podImages(
  context: Context,
  references: readonly string[],
  official: readonly UpstreamProgram[],
  next: readonly string[] = [],
): Promise<readonly ImageSource[]> {
  const samples = await sampleSources(context);
  const [base = []] = (await samples[0]?.layers()) ?? [];
  const images = [...samples, ...(await addonImages(context, base))];
  for (const [name, aliases] of Map.groupBy(new Set(references), imageName)) {
    const image = await podImage(context, name, base, official);
    images.push(...aliases.map((reference) => ({ ...image, reference })));
  }
  for (const reference of next) {
    images.push({ ...(await podImage(context, imageName(reference), base, [])), reference });
  }
  return images;
}

async function podImage(
  context: Context,
  name: string,
  base: Layer,
  official: readonly UpstreamProgram[],
): Promise<Omit<ImageSource, 'reference'>> {
  if (name === 'pause') {
    return sandboxImage(architectureOf(process.arch));
  }
  const program = upstreamPrograms.find((candidate) => candidate === name);
  if (program === undefined && name !== 'coredns') {
    throw new Failure(`This kubeadm needs an image "${name}", which Wherry cannot make`);
  }

  const isOutside = program === undefined || official.includes(program);
  const layer = isOutside ? [await programEntry(name)] : daemonEntries(program);
  if (name === 'etcd') {
    layer.push(await programEntry('etcdctl'), await programEntry('etcdutl'));
  }
  const needsScript = name === 'coredns' && isOldCoreDns(await versionOf(context, name, join(PROGRAMS, name)));
  if (needsScript) {
    layer.push(await programEntry('old-coredns', join(SCRIPTS, 'old-coredns.sh')));
  }
  if (name === 'kube-proxy') {
    const tools = proxyTools.map((tool) => [tool, realpathSync(requireProgram(tool, context.environment))] as const);
    const { files, links } = await filesOfPrograms(context, new Map(tools));
    layer.push(...(await readEntries(files)), ...links);
  }
  return {
    contentKey: isOutside ? 'official' : 'wherry',
    config: { Entrypoint: [needsScript ? 'old-coredns' : name], Env: ['PATH=/usr/local/bin:/usr/bin:/bin'] },
    layers: async () => [base, layer],
  };
}

async function programEntry(program: string, file = join(PROGRAMS, program)): Promise<LayerEntry> {
  const content = await readFile(file);
  return { kind: 'file', path: `usr/local/bin/${program}`, mode: 0o755, content };
}

function daemonEntries(program: UpstreamProgram): LayerEntry[] {
  const bundle = join(PROGRAMS_FOLDER, standIns[program]);
  const script = standInScript(program, '/bin/node', join('/', bundle, 'main.mjs'));
  return [
    ...readTree(RELEASE_FOLDER, bundle).map((file): LayerEntry => ({ kind: 'file', ...file })),
    { kind: 'file', path: `usr/local/bin/${program}`, mode: 0o755, content: Buffer.from(script) },
  ];
}
