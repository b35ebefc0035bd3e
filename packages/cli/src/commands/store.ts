import { type CommandDefinition, clusterLayout, clusterOption, keysFileOf } from '@wherry/clusters/home';
import * as kubectl from '@wherry/kubectl';
import { hintFor } from '@wherry/presets';
import { MANIFESTS } from '../clusters/on-machines.ts';
import { providerEvenIfDamaged, reachDaemons, targetOf } from '../clusters/open.ts';
import type { Entry } from '../clusters/provider.ts';

const ETCDCTL =
  'etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key';

export const storeCommands: CommandDefinition = (parent, context) =>
  kubectl.storeCommands(parent, {
    clusterOption,
    async open(flags) {
      // "snapshot status" reads a file, and takes no --name.
      const hasOtherTarget = flags.endpoints !== undefined || flags.name === undefined;
      const own = hasOtherTarget
        ? undefined
        : providerEvenIfDamaged(targetOf(context, flags.name)).storeAccess?.(flags);
      return own ?? (await import('../store/access.ts')).storeAccess(context, flags);
    },
    locate(flags, command, here) {
      const hasOtherTarget = flags.endpoints !== undefined || flags.dataDir !== undefined;
      const reach = (instead: string, entry?: Entry) =>
        reachDaemons(context, command, instead, { hasOtherTarget, ...entry });
      return {
        async request(etcdctl, send) {
          await reach(`run "${ETCDCTL} ${etcdctl}"`);
          await here.request(etcdctl, send);
        },
        async printEnvironment() {
          const own = hintFor(clusterLayout(context.home, flags.name), 'store');
          const refusal = `The store of a cluster inside a container is not published: use ${own}, not etcdctl`;
          await reach(`run "${ETCDCTL} COMMAND"`, { refusal });
          await here.printEnvironment();
        },
        async save(file, given) {
          // The keys must leave a container too: its volume goes with `down --delete`.
          const keysFile = given ?? keysFileOf(file);
          await (await import('../store/backup-target.ts')).checkBackupTargets(context, file, keysFile);
          const words = given ? context.words : [...context.words, `--keys-file=${keysFile}`];
          await reach(`run "${ETCDCTL} snapshot save"`, { words, writes: file, keysFile });
          await here.save(file, given);
        },
        async restore(file, all) {
          const instead = `run "etcdutl snapshot restore FILE --data-dir FOLDER", and name that folder in ${MANIFESTS}/etcd.yaml`;
          await reach(instead, { reads: file, keysFile: all.keysFile ?? keysFileOf(file), worksWhenDown: true });
          await here.restore(file, all);
        },
        async recover(all) {
          const instead = `start the remaining member once with --force-new-cluster in ${MANIFESTS}/etcd.yaml`;
          await reach(instead, { worksWhenDown: true });
          await here.recover(all);
        },
      };
    },
  });
