// Writes to pods fail or come late, while the same daemon's other writes succeed. A plan is then half carried out.
import type { Target } from './faults.ts';
import { apiObject, pod, server, sleeper, template, workload } from './objects.ts';
import type { Moves } from './script.ts';
import { apply, run } from './user.ts';

const POD_WRITERS = ['replicaset', 'statefulset', 'daemon-set', 'job']
  .map((name) => `serviceaccount/kube-system/${name}-controller`)
  .join();

/** The Job's deadline is a distant timer, which must not replace the timer of a retry. */
function job(name: string) {
  const pods = template('refused-job', 'succeeds', { restartPolicy: 'Never', containers: [sleeper('2')] });
  return apiObject(
    'batch/v1',
    'Job',
    { name },
    { spec: { completions: 2, activeDeadlineSeconds: 3600, template: pods } },
  );
}

export const podWriteFaults: Moves<Target> = {
  "refuse the controllers' writes to pods for a while"(target) {
    const { script } = target;
    apply(target, job('running'));
    script.add({ wait: '1s' });

    const end = script.hold({ fault: 'refuse-requests', target: POD_WRITERS, resource: 'pods' });
    const sets = (['Deployment', 'StatefulSet', 'DaemonSet'] as const).map((kind) =>
      workload(kind, `refused-${kind.toLowerCase()}`, {}, { containers: [server()] }),
    );
    apply(target, job('refused'), ...sets);
    script.add({ wait: '6s' });
    end();
  },
  "reuse a pod's name while its kubelet's deletion is on the way"(target) {
    const { script } = target;
    const spec = { nodeName: 'node-1', terminationGracePeriodSeconds: 1, containers: [server()] };
    const twice = pod('twice', 'twice', 'ready', spec);
    apply(target, twice);
    script.add({ wait: '2s' });

    const end = script.hold({
      fault: 'delay-requests',
      target: 'user/system:node:node-1',
      verb: 'delete',
      delay: '7s',
    });
    run(target, 'delete pod twice --wait=false');
    // The kubelet sends its deletion after about 4 s: two of grace at least, and then it has to see the end.
    script.add({ wait: '6s' });
    run(target, 'delete pod twice --force --grace-period=0');
    apply(target, twice);
    script.add({ wait: '7s' });
    end();
  },
};
