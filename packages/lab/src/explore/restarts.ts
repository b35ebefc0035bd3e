// Restarts after which a daemon knows less than its peers do. It must then wait, or make them list again.
import { LEADERS, type Target } from './faults.ts';
import { apiObject, pod, server } from './objects.ts';
import type { Moves } from './script.ts';
import { anyNode, apply } from './user.ts';

/** This is more writes than any trial about the store keeps in its Raft log. */
const MISSED_WRITES = 230;

export const memberRestarts: Moves<Target> = {
  'restart a member that has caught up from a snapshot'({ script }) {
    const end = script.hold({ fault: 'kill', target: 'store-follower' });
    script.wait(500, 1_000);
    script.attempt({ apply: [apiObject('v1', 'ConfigMap', { name: 'missed-$n' })], times: MISSED_WRITES });
    end();
    script.wait(2_000, 3_000);
    script.fault({ fault: script.pick('kill', 'power-loss'), target: 'store' }, 10, 1_000);
  },
};

export const daemonRestarts: Moves<Target> = {
  'restart the API servers while watches are behind'(target) {
    const { script } = target;
    const end = script.hold({ fault: 'stall-watch', target: LEADERS });
    apply(target, pod(`unseen-${script.lines.length}`, 'unseen', 'ready', { containers: [server()] }));
    script.fault({ fault: 'kill', target: 'apiserver' }, 10, 500);
    script.wait(2_000, 3_000);
    end();
  },
  'restart daemons whose first lists are slow'(target) {
    const { script, workloads } = target;
    const nodeName = anyNode(target);
    apply(target, pod(`stays-${script.lines.length}`, 'stays', 'ready', { nodeName, containers: [server()] }));
    script.wait(2_000, 3_000);

    const slowList = (client: string, resource: string) =>
      script.hold({ fault: 'delay-requests', target: client, resource, verb: 'list', delay: '5s' });
    const ends = [
      slowList(LEADERS, script.pick('pods', script.pick(...script.pick(...workloads).resources))),
      slowList(`user/system:node:${nodeName}`, 'pods'),
    ];
    script.fault({ fault: 'kill', target: `controller-manager,scheduler,kubelet-${nodeName}` }, 10, 500);
    // A new leader first waits for the Lease of the old one to end.
    script.wait(25_000, 26_000);
    for (const end of ends) {
      end();
    }
  },
};
