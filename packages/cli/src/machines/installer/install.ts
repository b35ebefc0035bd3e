import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readdirSync, readFileSync, readlinkSync, realpathSync } from 'node:fs';
import { mkdir, readFile, rm, symlink } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Context, UpstreamProgram } from '@wherry/clusters/home';
import { findSystemProgram, KUBERNETES_VERSION, writeAtomically } from '@wherry/daemon';
import { architectureOf, type ImageSource, imageArchive } from '@wherry/images';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { PROGRAMS_FOLDER } from '../../bundles/programs.ts';
import { releaseFiles } from '../../bundles/release.ts';
import { replaceFiles } from '../../bundles/replace-files.ts';
import { standInScript } from '../../daemons/stand-ins.ts';
import { confirmInstall } from '../../engine/install.ts';
import { runtimeWrapper } from '../../engine/runtime-wrapper.ts';
import { realPathOf } from '../../host/real-path.ts';
import { runProgram } from '../../host/run-program.ts';
import { portableNode } from '../../images/portable-node.ts';
import {
  isOfficialKubernetes,
  isOldCoreDns,
  neededPrograms,
  nextPrograms,
  type OutsideProgram,
  optionalPrograms,
  parseOfficial,
} from '../../official/outside-programs.ts';
import { writeAddonManifests } from './addon-manifests.ts';
import { imageName } from './archived-images.ts';
import { findOutsidePrograms } from './find-programs.ts';
import { readHostNetwork, writeNodeAddress } from './host-network.ts';
import { type ImageTags, kubeadmConfig } from './kubeadm-config.ts';
import { writeLocalRegistry } from './local-registry.ts';
import { checkFirstVersion, installPackages, nextReferences } from './next-version.ts';
import { type AddressFlags, chooseAddress } from './node-address.ts';
import { IMAGES_FOLDER, KUBEADM_CONFIG, PROGRAMS, RELEASE_FOLDER, SCRIPTS } from './paths.ts';
import { podImages } from './pod-images.ts';
import { versionOf } from './program-version.ts';
import { controlPlaneOf } from './suitable-versions.ts';

export interface InstallFlags extends AddressFlags {
  readonly official?: string;
  readonly officialDir?: string;
  readonly cni: 'ptp' | 'none';
  readonly yes?: boolean;
  /** The installer runs in the build of a machine's image, where systemd does not run. */
  readonly forImage?: boolean;
  /** Together with `forImage`, this gives the machine Wherry as its next version. */
  readonly upgradable?: boolean;
}

const KUBELET = '/usr/bin/kubelet';
const CNI_FOLDER = '/etc/cni/net.d';
/** containerd makes this file from its template, unless the folder has another network. */
const OWN_NETWORK = '10-containerd-net.conflist';

/** `wherry node install`: prepares this Debian or Ubuntu for `kubeadm init` and `kubeadm join`. It can be repeated. */
export async function installMachine(caller: Context, flags: InstallFlags): Promise<void> {
  // After Debian's "su", PATH lacks the folders in which dpkg and the scripts expect their tools.
  const PATH = `${caller.environment['PATH'] ?? '/usr/bin'}:/usr/sbin:/sbin`;
  const context = { ...caller, environment: { ...caller.environment, PATH } };
  const official = parseOfficial(flags.official);
  const isImage = flags.forImage === true;
  const place = isImage ? 'container' : 'vm';
  checkHost(context, isImage);
  const progress = new Progress(context.terminal, context.clock);
  const { node, note, warning } = isImage ? {} : chooseAddress(flags, readHostNetwork());
  if (note !== undefined) {
    progress.note(note);
  }
  const what = 'a kubelet, kubeadm and containerd on this host, and replace the configuration of containerd,';
  await confirmInstall(context, what, 'apt-get and systemctl', { say: () => undefined, yes: flags.yes });
  // sudo keeps a stricter umask, and every user must be able to run kubectl.
  process.umask(0o022);

  await progress.step(
    'installing packages with apt-get',
    () => runProgram('sh', [join(context.root, 'deploy/kubeadm/packages.sh'), place], context),
    () => 'containerd, CNI plugins and network tools are installed',
  );

  const search = {
    architecture: architectureOf(process.arch),
    controlPlane: controlPlaneOf(official, flags.upgradable),
    needed: neededPrograms(official),
    // For an image, the host has tried to get them.
    wanted: isImage ? [] : optionalPrograms,
    accepted: [...optionalPrograms, ...(flags.upgradable ? nextPrograms : [])],
    officialDir: flags.officialDir,
    installed: PROGRAMS,
    yes: true,
  };
  const programs = await findOutsidePrograms(context, search, progress);
  // This comes before the programs are copied, since the next attempt would find a refused kubeadm among the copies.
  const tags = await imageTags(context, programs, official);
  if (flags.upgradable) {
    await checkFirstVersion(context, programs);
  }
  await progress.step(
    'copying programs',
    () => installPrograms(context, programs, official),
    () => 'kubelet, kubeadm, kubectl, etcdctl and etcdutl are in /usr/bin',
  );

  const references = await writeKubeadmConfig(context, tags, isImage, progress);
  if (node !== undefined) {
    await writeNodeAddress(node);
  }
  await writeAddonManifests(context.root, (text) => progress.note(text));
  const next = flags.upgradable ? await nextReferences(context, programs) : [];
  if (flags.upgradable) {
    await installPackages(context, programs);
  }
  await progress.step(
    'making images',
    async () => writeImages(context, await podImages(context, references, official, next)),
    () => 'images of the control plane, kube-proxy and CoreDNS made from files on this machine',
  );

  const sandbox = references.find((reference) => imageName(reference) === 'pause') ?? '';
  await progress.step(
    'setting up the units',
    () => runProgram(join(SCRIPTS, 'system.sh'), [place, sandbox, flags.cni], context),
    () => 'the units of containerd and the kubelet are enabled',
  );
  if (warning !== undefined) {
    context.terminal.err(`Warning: ${warning}`);
  }
  if (!isImage) {
    warnOfObstacles(context, flags);
  }
  context.terminal.out(`Next, on the first machine:\n  kubeadm init --config ${KUBEADM_CONFIG}`);
  context.terminal.out('It prints the "kubeadm join" for the others.');
  if (node !== undefined) {
    context.terminal.out(`To join this one as a control plane, add --apiserver-advertise-address ${node.address}`);
  }
}

function checkHost({ userId, platform, environment }: Context, isImage: boolean): void {
  const refusal = (reason: string): Failure => new Failure(`Cannot make this host a node: ${reason}`);
  const inContainers = '"wherry up --kubeadm" makes machines in containers';
  if (platform !== 'linux' || findSystemProgram('apt-get', environment) === undefined) {
    throw refusal(`it is no Debian or Ubuntu. ${inContainers}`);
  }
  if (userId !== 0) {
    throw refusal('that needs root. Use sudo');
  }
  if (!isImage && !existsSync('/run/systemd/system')) {
    throw refusal(`systemd does not run. ${inContainers}`);
  }
  if (!isImage && !existsSync('/run/dbus/system_bus_socket')) {
    throw refusal('the kubelet needs D-Bus, which does not run. Install the package dbus');
  }
  if (isForeign(KUBELET)) {
    throw refusal(`${KUBELET} belongs to another installation. Remove that first`);
  }
}

/** What would keep the node from working, and is for the host's owner to change. */
function warnOfObstacles({ terminal }: Context, { cni }: InstallFlags): void {
  if (existsSync('/proc/swaps') && /^\//m.test(readFileSync('/proc/swaps', 'utf8'))) {
    terminal.err(
      'Warning: the kubelet does not start while swap is on. Run "swapoff -a", and remove it from /etc/fstab',
    );
  }
  const networks = readdirSync(CNI_FOLDER).filter((name) => /\.(conf|conflist|json)$/.test(name));
  const [first = OWN_NETWORK] = networks.sort();
  if (cni === 'ptp' && first !== OWN_NETWORK) {
    terminal.err(`Warning: pods get the network of ${join(CNI_FOLDER, first)}. Move that file away, or use --cni none`);
  }
}

/** Whether something is there that is not one of the installer's links. */
function isForeign(path: string): boolean {
  const found = lstatSync(path, { throwIfNoEntry: false });
  return found !== undefined && !(found.isSymbolicLink() && dirname(readlinkSync(path)) === PROGRAMS);
}

async function installPrograms(
  context: Context,
  programs: ReadonlyMap<OutsideProgram, string>,
  official: readonly UpstreamProgram[],
): Promise<void> {
  const node = realpathSync(await portableNode(context));
  if (realPathOf(context.root) !== realPathOf(RELEASE_FOLDER)) {
    await replaceFiles(RELEASE_FOLDER, await releaseFiles(context.root), context.terminal.err);
  }

  for (const [name, from] of [...programs, ['node', node] as const]) {
    const to = join(PROGRAMS, name);
    if (from !== to) {
      await writeAtomically(to, async (file) => file.writeFile(await readFile(from)), 0o755);
    }
  }

  const bundle = join(RELEASE_FOLDER, PROGRAMS_FOLDER, 'kubelet/main.mjs');
  const kubelet = standInScript('kubelet', join(PROGRAMS, 'node'), bundle);
  await writeAtomically(join(PROGRAMS, 'wherry-kubelet'), kubelet, 0o755);
  await writeAtomically(join(PROGRAMS, 'restricted-runc'), runtimeWrapper(['SYS_RESOURCE']), 0o755);

  await link(official.includes('kubelet') ? 'kubelet' : 'wherry-kubelet', KUBELET);
  await link('node', join(RELEASE_FOLDER, 'bin/node'));
  for (const tool of ['kubeadm', 'kubectl', 'etcdctl', 'etcdutl', ...optionalPrograms] as const) {
    if (programs.has(tool)) {
      await link(tool, join('/usr/bin', tool));
    }
  }
}

async function link(program: string, path: string): Promise<void> {
  if (isForeign(path)) {
    return;
  }
  await mkdir(dirname(path), { recursive: true });
  await rm(path, { force: true });
  await symlink(join(PROGRAMS, program), path);
}

/** @throws Failure if kubeadm cannot install this version of Kubernetes */
async function imageTags(
  context: Context,
  programs: ReadonlyMap<OutsideProgram, string>,
  official: readonly UpstreamProgram[],
): Promise<ImageTags> {
  const version = (program: OutsideProgram): Promise<string> =>
    versionOf(context, program, programs.get(program) ?? program);
  const kubernetes = isOfficialKubernetes(official) ? `v${await version('kube-apiserver')}` : KUBERNETES_VERSION;
  const kubeadm = await version('kubeadm');
  const minorOf = (text: string): number => Number(text.split('.')[1]);
  if (Math.abs(minorOf(kubeadm) - minorOf(kubernetes)) > 1) {
    throw new Failure(
      `kubeadm ${kubeadm} cannot install Kubernetes ${kubernetes}: take it off PATH, or name a folder with another one in --official-dir`,
    );
  }
  const list = ['config', 'images', 'list', `--kubernetes-version=${kubernetes}`];
  const listed = await runProgram(programs.get('kubeadm') ?? 'kubeadm', list, context);
  const kubeadmsTag = (image: string): string => {
    const tag = new RegExp(`/${image}:(\\S+)$`, 'm').exec(listed)?.[1];
    if (tag === undefined) {
      throw new Failure(`"kubeadm ${list.join(' ')}" prints no image of ${image}`);
    }
    return tag;
  };
  const coredns = await version('coredns');
  return {
    kubernetes,
    coredns: isOldCoreDns(coredns) ? kubeadmsTag('coredns') : `v${coredns}`,
    etcd: official.includes('etcd') ? `${await version('etcd')}-0` : kubeadmsTag('etcd'),
  };
}

/** @returns the images that kubeadm asks for: with that file, and with `--kubernetes-version` alone */
async function writeKubeadmConfig(
  context: Context,
  tags: ImageTags,
  isImage: boolean,
  progress: Progress,
): Promise<readonly string[]> {
  if (existsSync(KUBEADM_CONFIG)) {
    progress.note(`${KUBEADM_CONFIG} is kept, since it may have been changed by hand`);
  } else {
    await mkdir(dirname(KUBEADM_CONFIG), { recursive: true });
    await writeAtomically(KUBEADM_CONFIG, kubeadmConfig(tags, isImage), 0o644);
  }
  const references: string[] = [];
  for (const flag of [`--config=${KUBEADM_CONFIG}`, `--kubernetes-version=${tags.kubernetes}`]) {
    const output = await runProgram(join(PROGRAMS, 'kubeadm'), ['config', 'images', 'list', flag], context);
    references.push(...output.trim().split('\n'));
  }
  return references;
}

/**
 * Writes the images for import-images.sh and registry.sh. The archive is unpacked, so that containerd can have links to
 * its layers.
 */
async function writeImages(context: Context, images: readonly ImageSource[]): Promise<void> {
  const pieces = await imageArchive(images, architectureOf(process.arch));
  const hash = createHash('sha256');
  for (const piece of pieces) {
    hash.update(piece);
  }
  const folder = IMAGES_FOLDER;
  const archive = `${folder}.tar`;
  // In a machine's container, containerd has links to the layers of the earlier installation.
  if (!existsSync(join(PROGRAMS, 'layers'))) {
    await rm(folder, { recursive: true, force: true });
  }
  await mkdir(folder, { recursive: true });
  await writeAtomically(archive, async (file) => {
    for (const piece of pieces) {
      await file.writeFile(piece);
    }
  });
  await runProgram('tar', ['--extract', '--touch', '--file', archive, '--directory', folder], context);
  await rm(archive);
  await writeLocalRegistry(join(PROGRAMS, 'registry'), folder, await readFile(join(folder, 'manifest.json'), 'utf8'));
  await writeAtomically(join(PROGRAMS, 'images.txt'), `${hash.digest('hex')} ${images.length}\n`);
}
