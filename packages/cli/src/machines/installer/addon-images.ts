// The images of the pods of deploy/kubeadm/addons.
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import type { Context } from '@wherry/clusters/home';
import { requireProgram } from '@wherry/daemon';
import type { ImageSource, Layer, LayerEntry } from '@wherry/images';
import { PROGRAMS_FOLDER } from '../../bundles/programs.ts';
import { readTree } from '../../bundles/release.ts';
import { daemonSettings, nodeFlags } from '../../daemons/node-flags.ts';
import { filesOfPrograms, readEntries } from '../../images/program-files.ts';
import type { ProgramKind } from '../../state/daemon-spec.ts';
import { RELEASE_FOLDER } from './paths.ts';

/** @param base the layer with Node.js, the C library and a shell */
export async function addonImages(context: Context, base: Layer): Promise<readonly ImageSource[]> {
  const nft = realpathSync(requireProgram('nft', context.environment));
  const { files, links } = await filesOfPrograms(context, new Map([['nft', nft]]));
  return [
    daemonImage('network-policy', 'proxy', base, [...(await readEntries(files)), ...links]),
    daemonImage('ingress', 'ingress', base),
    daemonImage('local-path', 'local-path', base),
    daemonImage('metrics-server', 'metrics-server', base),
  ];
}

function daemonImage(name: string, daemon: ProgramKind, base: Layer, tools: Layer = []): ImageSource {
  const bundle = join(PROGRAMS_FOLDER, daemon);
  const program = readTree(RELEASE_FOLDER, bundle).map((file): LayerEntry => ({ kind: 'file', ...file }));
  const settings = Object.entries(daemonSettings).map(([variable, value]) => `${variable}=${value}`);
  return {
    // Under another host, `imagePullPolicy: Always` would fetch a stranger's image for these privileged pods.
    reference: `localhost/wherry/${name}:1`,
    contentKey: 'wherry',
    config: {
      Entrypoint: ['/bin/node', ...nodeFlags(daemon), join('/', bundle, 'main.mjs')],
      Env: ['PATH=/usr/bin:/bin', ...settings],
    },
    layers: async () => [base, [...program, ...tools]],
  };
}
