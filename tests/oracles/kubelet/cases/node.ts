// What a pod sees of its node's files.
import { scratch } from '../nodes.ts';
import { type Cases, pod } from '../pod-case.ts';

/** Prints its own log file without the times, once that has the first three lines, the last in two parts. */
const collect = `
echo one; printf 'two\\r\\n'; head -c 20000 /dev/zero | tr '\\0' x; echo
link="/var/log/containers/$(hostname)_NAMESPACE_main-*.log"
until [ "$(cat $link 2>/dev/null | wc -l)" -ge 4 ]; do sleep 0.2; done
echo $link; readlink $link; stat -Lc '%a %u' $link "$(dirname "$(readlink $link)")"
head -n 4 $link | cut -d ' ' -f 2-`;

export const node: Cases = {
  'node-logs': pod(
    collect,
    { volumeMounts: [{ name: 'logs', mountPath: '/var/log', readOnly: true }] },
    { volumes: [{ name: 'logs', hostPath: { path: '/var/log' } }] },
  ),
  // Wherry's node is started under umask 077.
  'node-file-modes': pod(
    'stat -c "%n %a" / /etc/hosts /etc/resolv.conf /made /file; umask',
    {
      securityContext: { runAsUser: 1000 },
      volumeMounts: [
        { name: 'made', mountPath: '/made' },
        { name: 'file', mountPath: '/file' },
      ],
    },
    {
      volumes: [
        { name: 'made', hostPath: { path: `${scratch}/CASE`, type: 'DirectoryOrCreate' } },
        { name: 'file', hostPath: { path: `${scratch}/CASE-file`, type: 'FileOrCreate' } },
      ],
    },
  ),
};
