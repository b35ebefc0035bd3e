import { join } from 'node:path';
import { resources } from '@wherry/api';
import { expect } from 'vitest';
import { Cluster } from '../harness/cluster.ts';

const scope = { namespace: 'default' };

/** A control plane with encrypted Secrets, whose commands must print no stack trace. */
export class OwnCluster extends Cluster {
  readonly upFlags;

  constructor(name, port, flags = []) {
    const all = ['--bind-address=127.0.0.1', '--secrets-encryption', ...flags];
    super({ name, nodes: 0, port, flags: all });
    this.upFlags = ['--nodes=0', `--port=${port}`, ...all];
  }

  path(...parts) {
    return join(this.home, this.name, ...parts);
  }

  override async wherry(args, options = {}) {
    const environment = { WHERRY_CLUSTER: this.name, ...options.environment };
    const finished = await super.wherry(args, { ...options, environment });
    expect(finished.stderr, `wherry ${args.join(' ')}`).not.toMatch(/^ {4}at /m);
    return finished;
  }

  createSecret(name) {
    return this.withClient((client) => client.create(resources.secrets, { metadata: { name } }, scope));
  }

  async secretNames() {
    const { items } = await this.withClient((client) => client.list(resources.secrets, scope));
    return items.map(({ metadata }) => metadata.name);
  }
}
