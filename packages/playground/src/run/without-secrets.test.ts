import { expect, test } from 'vitest';
import { withoutSecrets } from './without-secrets.ts';

const shared = (...actions) =>
  withoutSecrets({ scene: { kind: 'application' }, actions: actions.map((action) => [0, action]) }).actions.map(
    ([, action]) => action,
  );
const command = (line, files) => ({ kind: 'command', line, ...(files && { files }) });

test('a link has the keys of Secrets, and not their values', () => {
  const manifest = 'apiVersion: v1\nkind: Secret\nmetadata: { name: db }\nstringData: { pin: "4711" }\n';
  const actions = shared(
    command('echo typed-before'),
    command('kubectl create secret generic a --from-literal=word=typed-before'),
    command('kubectl create secret generic b --from-env-file=b.env', { 'b.env': 'USER=ann\n' }),
    command('kubectl create secret generic c --from-file=c.key', { 'c.key': 'a=4711' }),
    command('kubectl apply -f db.yaml', { 'db.yaml': manifest }),
    { kind: 'answer', text: manifest },
    command(`kubectl apply -f - <<EOF\n${manifest}EOF`),
    command('PIN=4711; echo -n "4711 x" | base64'),
    command('kubectl get pods --token 4711'),
  );
  expect(JSON.stringify(actions)).not.toMatch(/typed-before|ann|4711/);
  expect(JSON.stringify(actions)).toMatch(/word=REDACTED.*USER=REDACTED.*pin: REDACTED/);
});

test('a name that is also the value of a Secret stays', () => {
  const scale = command('kubectl scale deployment echo --replicas 2 && kubectl get pod shop-postgres');
  expect(shared(command('kubectl create secret generic a --from-literal=user=postgres'), scale)[1]).toEqual(scale);
});

test('all else stays as it was typed', () => {
  const actions = [
    command('echo a > b'),
    command('kubectl apply -f a.yaml', { 'a.yaml': '# no secret\nkind:   ConfigMap' }),
  ];
  expect(shared(...actions)).toEqual(actions);
});
