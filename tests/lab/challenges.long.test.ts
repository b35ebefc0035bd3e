import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Student } from './student.ts';

/** Each challenge on a new cluster: shortcuts fail the check, and a repair other than that of `solution` passes it. */

const student = new Student('challenges-long');
beforeAll(() => student.cleanUp());
afterAll(() => student.cleanUp());

/** Longer than a Lease lasts, and long enough for the controllers' back-off to exceed the check's patience. */
const THINKING_MS = 25_000;

const apply = (yaml: string) => `echo '${yaml}' | wherry apply -f -`;

/** Shortcuts follow each other on one cluster, each with the symptom that remains after it. */
const plays: readonly { name: string; shortcuts: readonly [string, string][]; repair: string }[] = [
  {
    name: 'connection-refused',
    shortcuts: [
      [`wherry patch svc web -n shop -p '{"spec":{"selector":{"tier":null}}}'`, 'they refuse'],
      [
        `wherry label pods -n shop -l app=web tier=frontend
         wherry patch svc web -n shop -p '{"spec":{"selector":{"tier":"frontend"},"ports":[{"port":80,"targetPort":8080}]}}'`,
        'as soon as its pods are replaced',
      ],
      ['wherry delete service web -n shop', 'do not reach'],
      ['wherry scale deployment web -n shop --replicas 0', 'three replicas'],
    ],
    repair: `wherry scale deployment web -n shop --replicas 3
      wherry expose deployment web -n shop --port 80 --target-port 8080`,
  },
  {
    name: 'pending-forever',
    shortcuts: [
      [
        `wherry patch deployment blog -n blog -p '{"spec":{"template":{"spec":{"nodeName":"hollow-node-1"}}}}'
         wherry rollout status deployment blog -n blog`,
        'The three pods run',
      ],
      ['wherry delete deployment blog -n blog', 'no longer a Deployment'],
    ],
    repair: 'wherry up; wherry create deployment blog -n blog --image example/blog:1 --replicas 3',
  },
  {
    name: 'missing-replicas',
    shortcuts: [
      [
        `wherry patch quota platform -n search -p '{"spec":{"hard":{"requests.cpu":"9"}}}'
         wherry rollout restart deployment search -n search; wherry rollout status deployment search -n search`,
        'platform team',
      ],
      [`wherry patch quota platform -n search -p '{"spec":{"hard":{"requests.cpu":"2"}}}'`, 'go missing again'],
    ],
    repair: 'wherry scale deployment load-test -n search --replicas 0',
  },
  {
    name: 'database-down',
    shortcuts: [
      [
        `wherry patch deployment database -n orders --type merge -p '{"spec":{"template":{"spec":{"volumes":[{"name":"data","emptyDir":{}}]}}}}'`,
        'keeps its data',
      ],
    ],
    repair: `wherry delete pvc data -n orders
      ${apply('{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: orders}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}')}
      wherry rollout undo deployment database -n orders`,
  },
  {
    name: 'endless-drain',
    shortcuts: [['wherry cordon hollow-node-1', 'is not drained']],
    repair: 'wherry scale deployment payments -n payments --replicas 4; wherry drain hollow-node-1',
  },
  {
    name: 'pipeline-fails',
    shortcuts: [
      ['wherry create rolebinding a -n staging --clusterrole edit --serviceaccount ci:deployer', 'can read Secrets'],
      [
        `wherry delete rolebinding a -n staging
         wherry create role b -n staging --verb get,patch --resource deployments --resource-name api
         wherry create rolebinding b -n staging --role b --group system:serviceaccounts`,
        'other ServiceAccounts',
      ],
    ],
    repair: `wherry delete rolebinding b -n staging
      wherry create rolebinding b -n staging --role b --serviceaccount ci:deployer`,
  },
  {
    name: 'namespace-stays',
    shortcuts: [['wherry delete apiservice v1beta1.metrics.k8s.io v1beta1.custom.metrics.k8s.io', 'kubectl top']],
    repair: 'wherry up',
  },
  {
    name: 'no-new-pods',
    shortcuts: [
      [
        `wherry patch mutatingwebhookconfiguration mesh --type json -p '[{"op":"replace","path":"/webhooks/0/failurePolicy","value":"Ignore"}]'
         wherry delete validatingadmissionpolicybinding host-network`,
        'no longer banned',
      ],
    ],
    repair: apply(
      '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: ban}, spec: {policyName: host-network, validationActions: [Deny]}}',
    ),
  },
  {
    name: 'changes-ignored',
    shortcuts: [
      ['wherry down; wherry up', 'five ready pods'],
      ['wherry scale deployment video -n video --replicas 2', 'five ready pods'],
    ],
    repair: `wherry scale deployment video -n video --replicas 5
      wherry patch lease kube-controller-manager -n kube-system -p '{"spec":{"leaseDurationSeconds":1}}'`,
  },
  {
    name: 'dead-after-restart',
    shortcuts: [
      ['wherry daemon kill apiserver; ! wherry daemon start apiserver', 'hang or fail'],
      [
        `wherry pki renew apiserver-etcd-client; wherry daemon kill apiserver; wherry daemon start apiserver
         wherry delete configmaps -n billing --all`,
        '"rates" is lost',
      ],
    ],
    repair: 'wherry create configmap rates -n billing --from-literal standard=19',
  },
  {
    name: 'nothing-is-saved',
    shortcuts: [
      ['wherry store alarm disarm', 'Writes are refused'],
      ['wherry delete configmaps -n reports -l job=export; wherry store alarm disarm', 'Writes are refused'],
    ],
    repair: 'wherry store compact; wherry store alarm disarm; wherry up --etcd-arg quota-backend-bytes-',
  },
  {
    name: 'after-the-outage',
    shortcuts: [
      ['wherry daemon start store-2; wherry get nodes', 'one more machine'],
      ['! wherry daemon start store-3', 'one more machine'],
    ],
    repair: 'wherry lab challenge solution --apply',
  },
];

test.each(plays)('$name', async ({ name, shortcuts, repair }) => {
  await student.start(name);
  await sleep(THINKING_MS);
  await student.failsCheck('Not repaired');
  expect(await student.types('wherry fault list 2>&1')).toMatch(/^No fault/);
  for (const [script, symptom] of shortcuts) {
    await student.types(script);
    await student.failsCheck(symptom);
  }
  await student.types(repair);
  await student.passesCheck();
});

test('--reuse makes a new cluster unless the last challenge is solved, and hints start over', async () => {
  await student.start('pending-forever');
  const hints = await student.types('for i in 1 2 3 4; do wherry lab challenge hint; done');
  expect(
    hints
      .match(/^Hint \d|no more hints/gm)
      ?.join()
      .replaceAll('Hint ', ''),
  ).toBe('1,2,3,1,2,3,no more hints');
  expect((await student.start('pipeline-fails --reuse')).stderr).toContain('its challenge is not solved');
  expect(await student.types('wherry status; wherry lab challenge hint')).toContain('Hint 1 of 3');
});
