import { changeExtraFlags } from '@wherry/presets';
import type { UpFlags } from '../state/config.ts';
import { controllersForNodes, runsController } from '../state/controllers.ts';

export interface ControllerFlags extends UpFlags {
  /** The values are those of kube-controller-manager's `--controllers`, or `none`. */
  readonly controllers?: readonly string[];
}

/** The arguments of `up` for the controllers that a test has chosen. The test's own arguments override them. */
export function controllerArgs(flags: ControllerFlags): readonly string[] {
  const isChosen = flags.controllers !== undefined && !sets(flags.kubeControllerManagerArg, 'controllers');
  const chosen = isChosen ? [`controllers=${controllerList(flags)}`] : [];
  const kubeControllerManagerArg = [...chosen, ...(flags.kubeControllerManagerArg ?? [])];
  const cluster = {
    controllerManagers: flags.controllerManagers ?? 1,
    extraFlags: changeExtraFlags(undefined, { kubeControllerManagerArg }, (path) => path) ?? {},
  };
  const args = chosen.map((flag) => `--kube-controller-manager-arg=${flag}`);
  // envtest does the same. The plugin would refuse every pod, since nothing makes the ServiceAccount "default".
  if (
    !runsController(cluster, 'serviceaccount-controller') &&
    !sets(flags.kubeApiserverArg, 'disable-admission-plugins')
  ) {
    args.push('--kube-apiserver-arg=disable-admission-plugins=ServiceAccount');
  }
  return args;
}

function sets(changes: readonly string[] | undefined, name: string): boolean {
  return (changes ?? []).some((change) => change.replace(/^--/, '').startsWith(`${name}=`));
}

function controllerList({ controllers = [], nodes = 0, hollowNodes = 0 }: ControllerFlags): string {
  const named = controllers.filter((name) => name !== 'none');
  const needed = nodes + hollowNodes > 0 ? controllersForNodes : [];
  return [...named, ...needed].join();
}
