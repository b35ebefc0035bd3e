// The commands that messages suggest. Each must act on the cluster that the message is about.

export interface NamedCluster {
  readonly name: string;
  /** The flag that selects it, such as `--compose=shop`. Absent if `--name` does. */
  readonly flag?: string;
}

export const DEFAULT_CLUSTER: NamedCluster = { name: 'default' };

/** The first words of the commands that take `--name`. The others find their cluster in a kubeconfig. */
const TAKES_NAME =
  /^(up|down|status|doctor|console|daemon|node|image|fault|pki|secrets-encrypt|store|join|reset|lab watch)( |$)/;

/**
 * The command line that acts on this cluster.
 * @param program what the user types to run Wherry
 */
export function commandFor({ name, flag }: NamedCluster, words: string, program = 'wherry'): string {
  if (flag !== undefined) {
    return `${program} ${words} ${flag}`;
  }
  if (name === DEFAULT_CLUSTER.name) {
    return `${program} ${words}`;
  }
  return TAKES_NAME.test(words) ? `${program} ${words} --name ${name}` : `WHERRY_CLUSTER=${name} ${program} ${words}`;
}

/** Returns the command of `commandFor` in quotation marks, for use in a sentence. */
export function hintFor(cluster: NamedCluster, words: string): string {
  return `"${commandFor(cluster, words)}"`;
}
