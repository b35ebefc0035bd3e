import { Readable } from 'node:stream';
import { SCRIPTS } from './paths.ts';

/** Both methods return the standard output, and throw unless the command succeeds. */
export interface Machine {
  run(command: readonly string[], options?: { readonly input: AsyncIterable<Uint8Array> }): Promise<string>;
  shell(script: string): Promise<string>;
}

const SCRIPT = `${SCRIPTS}/container/ssh-keys.sh`;
const KEY = '/etc/ssh/cluster_key';

/** The script prints nothing on a machine that is not set up for sshd. */
const STATE_SCRIPT = `
if [ -e ${KEY}.pub ]; then echo done; elif [ -e /etc/ssh/sshd_config.d/wherry.conf ]; then echo new; fi`;

/** Gives the cluster's key to the machines that never had it, and makes one if none has. It repairs nothing. */
export async function shareSshKey(machines: readonly Machine[]): Promise<void> {
  const states = await Promise.all(machines.map(async (machine) => (await machine.shell(STATE_SCRIPT)).trim()));
  const lacking = machines.filter((_, index) => states[index] === 'new');
  const [first] = lacking;
  if (first === undefined) {
    return;
  }
  const key =
    (await findKey(machines.filter((_, index) => states[index] === 'done'))) ?? (await first.run([SCRIPT, 'new']));
  await Promise.all(
    lacking.map((machine) => machine.run([SCRIPT, 'install'], { input: Readable.from([Buffer.from(key)]) })),
  );
}

async function findKey(machines: readonly Machine[]): Promise<string | undefined> {
  for (const machine of machines) {
    const key = await machine.shell(`if [ -e ${KEY} ]; then cat ${KEY}; fi`);
    if (key !== '') {
      return key;
    }
  }
  return undefined;
}
