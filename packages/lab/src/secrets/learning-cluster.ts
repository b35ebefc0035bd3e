import type { Cluster } from '../cluster/cluster.ts';
import type { SecretValues } from './secret-values.ts';

/** A cluster that tells `secrets` of the values which only a run gets to see. */
export function learningCluster(cluster: Cluster, secrets: SecretValues): Cluster {
  const { readSource } = cluster;
  const learning: NonNullable<Cluster['readSource']> | undefined =
    readSource &&
    (async (source, recursive) => {
      const files = await readSource(source, recursive);
      for (const [, content] of files) {
        secrets.learnFile(Buffer.from(content).toString());
      }
      return files;
    });
  return {
    ...cluster,
    ...(learning && { readSource: learning }),
    async command(words) {
      const result = await cluster.command(words);
      if (result.code === 0) {
        secrets.learnOutput(words.join(' '), result.output);
      }
      return result;
    },
    async certificate(dnsName) {
      const issued = await cluster.certificate(dnsName);
      secrets.add(issued.key);
      return issued;
    },
  };
}
