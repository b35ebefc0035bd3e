import type { DaemonSpec } from '../process/process.ts';
import type { World } from '../process/world.ts';
import { clientUrl, storeIp } from './connector.ts';
import { SimulatedMember } from './member.ts';

/** The store requires them. Simulated connections have no TLS, so they are not read. */
const TLS_FLAGS = ['', 'peer-'].flatMap((port) => [
  `--${port}cert-file=etcd/server.crt`,
  `--${port}key-file=etcd/server.key`,
  `--${port}trusted-ca-file=etcd/ca.crt`,
]);

const nameOf = (number: number): string => `store-${number}`;

/** The store members of a simulated cluster. */
export class SimulatedStore {
  readonly #world: World;
  readonly #members = new Map<string, SimulatedMember>();

  constructor(world: World) {
    this.#world = world;
  }

  specs({ stores }: { readonly stores: number }): readonly DaemonSpec[] {
    const numbers = Array.from({ length: stores }, (_, index) => index + 1);
    const peerUrl = (number: number): string => `https://${storeIp(number)}:2380`;
    const all = numbers.map((number) => `${nameOf(number)}=${peerUrl(number)}`);
    return numbers.map((number) => {
      const name = nameOf(number);
      return {
        name,
        kind: 'store',
        addresses: [clientUrl(number), peerUrl(number)].map((url) => new URL(url).host),
        args: [
          `--name=${name}`,
          `--data-dir=data/${name}`,
          `--listen-client-urls=${clientUrl(number)}`,
          `--advertise-client-urls=${clientUrl(number)}`,
          `--listen-peer-urls=${peerUrl(number)}`,
          `--initial-advertise-peer-urls=${peerUrl(number)}`,
          `--initial-cluster=${all.join(',')}`,
          '--initial-cluster-token=wherry-simulated',
          ...TLS_FLAGS,
        ],
        run: (args, host) => this.member(name).run(args, host),
      };
    });
  }

  /** @param name that of its daemon */
  member(name: string): SimulatedMember {
    const member = this.#members.get(name) ?? new SimulatedMember(this.#world);
    this.#members.set(name, member);
    return member;
  }
}
