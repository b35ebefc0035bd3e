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
    command('echo typed-before > c.key'),
    command('kubectl create secret generic a --from-literal=word=typed-before'),
    command('kubectl create secret generic b --from-env-file=b.env', { 'b.env': 'USER=ann\n' }),
    command('kubectl create secret generic c --from-file=c.key', { 'c.key': 'a=4711' }),
    command('kubectl apply -f db.yaml', { 'db.yaml': manifest }),
    { kind: 'answer', text: manifest },
    command(`kubectl apply -f - <<EOF\n${manifest}EOF`),
    command('PIN=4711; echo -n "$PIN x" | base64'),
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

const create = 'kubectl create secret generic a';
const secretFrom = (value) =>
  `apply -f - <<EOF\nkind: Secret\nmetadata:\n  name: $NAME\nstringData:\n  pin: ${value}\nEOF`;

// Each line has the value 4711, and the link has REDACTED in its place.
test.each([
  [`NAME=db; PIN=4711; ${create} -n $NAME --from-literal=pin=$PIN`],
  [`A=4711; B=$(base64 < $A); ${create} --from-literal=pin=$B`],
  [`echo begin && echo 4711 | ${create} --from-file=pin=/dev/stdin && echo end`],
  [`${create} --from-literal=pin=4711; create configmap b --from-literal=port=80`],
  [`${create} --from-literal=pin=4711\npatch deployment echo -p '{"data":{"a":"b"}}'`],
  [`${create} --from-file=pin=/dev/stdin <<EOF\n4711\nEOF\necho end`],
  [`NAME=db; export PIN=4711; ${secretFrom('$PIN')}`],
  [`read -r PIN <<< 4711; ${create} --from-literal=pin=$PIN`],
  [`(echo 4711; true) | ${create} --from-file=pin=/dev/stdin`],
  [`${create} --from-file=pin=/dev/stdin <<-EOF\n4711\n\tEOF`],
  ['echo 4711 | base64 -d; NAME=db; get secret $NAME -o name | base64'],
])('of %j only the value changes', (line) => {
  expect(shared(command(line))).toEqual([command(line.replace('4711', 'REDACTED'))]);
});

test('a file loses its text if a Secret is made from it, in whichever command, and the other files stay', () => {
  const web = 'kind: Deployment\nmetadata: { name: postgres }\n';
  const run = (pin) => [
    command('vi pin.txt', { 'pin.txt': '' }),
    { kind: 'answer', text: pin },
    command(`${create} --from-file pin.txt && apply -f web.yaml`, { 'pin.txt': pin, 'web.yaml': web }),
    command('cat pin.txt', { 'pin.txt': pin }),
    command(`${create} --from-literal=pin=${pin === 'REDACTED' ? pin : '$(cat b.txt)'}`, { 'b.txt': pin }),
    command("echo 'kind: ConfigMap' | apply -f -"),
  ];
  expect(shared(...run('postgres'))).toEqual(run('REDACTED'));
});

test.each([
  ['cp a b', `${create} --from-file=b`],
  ['mv a b', `${create} --from-file=b`],
  ['. ./a', `${create} --from-literal=pin=$PIN`],
])('a value that reaches a Secret by "%s" is not in a link', (line, last) => {
  const text = 'PIN=4711\n';
  const actions = shared(
    command('echo PIN=4711 > a'),
    command(line, { a: text }),
    command(last, last.includes('--from-file') ? { b: text } : undefined),
  );
  expect(JSON.stringify(actions)).not.toContain('4711');
});
