import type { StoreOperations } from '@wherry/kubectl';
import type { FaultFlags } from '@wherry/lab';
import type { ConsoleFlags } from '../console/run-console.ts';
import type { Context } from '../context/context.ts';
import type { JoinFlags } from '../joining/join.ts';
import type { SiteFlags } from '../lab/fault-actions.ts';
import type { RunFlags } from '../lab/prepare-run.ts';
import type { WatchFlags } from '../lab/watch-lab.ts';
import type { MachineFlags } from '../machines/settings.ts';
import type { LogOptions } from '../operations/daemon-logs.ts';
import type { DoctorFlags } from '../operations/doctor.ts';
import type { ImportOptions } from '../operations/image.ts';
import type { StatusFlags } from '../operations/status.ts';
import type { PkiFolderOptions } from '../pki/folder.ts';
import type { InitOptions } from '../pki/init.ts';
import type { KubeconfigOptions } from '../pki/kubeconfig.ts';
import type { NodeOptions } from '../pki/node.ts';
import type { RenewOptions } from '../pki/renew.ts';
import type { RotateOptions } from '../pki/rotate.ts';
import type { MemberOptions } from '../pki/store.ts';
import type { UpFlags } from '../state/config.ts';
import type { ClusterLayout } from '../state/layout.ts';

/**
 * What the commands ask of a cluster. Each kind performs an operation, or throws a `Failure` that says what to do
 * instead. A parameter `here` performs the operation in this process.
 */
export interface Cluster {
  up(flags: MachineFlags): Promise<void>;
  down(remove: boolean): Promise<void>;
  status(flags: StatusFlags): Promise<void>;
  doctor(flags: DoctorFlags): Promise<void>;
  console(flags: ConsoleFlags): Promise<void>;
  why(here: () => Promise<void>): Promise<void>;
  applyAddons(here: () => Promise<void>): Promise<void>;
  join(endpoint: string, flags: JoinFlags): Promise<void>;
  reset(force: boolean): Promise<void>;
  store(here: StoreOperations): StoreOperations;

  listDaemons(): Promise<void>;
  showLog(daemon: string, options: LogOptions): Promise<void>;
  killDaemon(daemon: string, loseData: boolean): Promise<void>;
  pauseDaemon(daemon: string): Promise<void>;
  resumeDaemon(daemon: string): Promise<void>;
  startDaemon(daemon: string): Promise<void>;

  killNode(node: string): Promise<void>;
  startNode(node: string): Promise<void>;
  shell(node: string, words: readonly string[]): Promise<void>;

  makeSamples(): Promise<void>;
  loadImage(source: string): Promise<void>;
  importFolder(folder: string, reference: string, options: ImportOptions): Promise<void>;

  addFault(kind: string, targets: readonly string[], flags: FaultFlags & SiteFlags): Promise<void>;
  listFaults(flags: SiteFlags): Promise<void>;
  clearFaults(id: string | undefined, all: true | undefined, flags: SiteFlags): Promise<void>;
  runLab(experiment: string, flags: RunFlags): Promise<void>;
  watchLab(flags: WatchFlags): Promise<void>;

  initPki(flags: InitOptions): Promise<void>;
  nodePki(node: string, flags: NodeOptions): Promise<void>;
  storePki(member: string, flags: MemberOptions): Promise<void>;
  writeKubeconfig(identity: string, flags: KubeconfigOptions): Promise<void>;
  showExpiration(flags: PkiFolderOptions): Promise<void>;
  renewCertificates(names: readonly string[], flags: RenewOptions): Promise<void>;
  rotateAuthorities(flags: RotateOptions): Promise<void>;
  showEncryption(): Promise<void>;
  rotateEncryptionKeys(): Promise<void>;

  // Only wherry itself runs the commands that ask for these.
  restartExited(daemon: string, code: number): Promise<void>;
  keepFaults(flags: SiteFlags): Promise<void>;
  supervise(): Promise<void>;
  upInside(flags: UpFlags): Promise<void>;
  tunnel(): Promise<void>;
}

/** The cluster that a command acts on. */
export interface Target {
  readonly context: Context;
  /** As the user gave it. The layout has another name if the folder is a symbolic link. */
  readonly name: string;
  readonly layout: ClusterLayout;
}
