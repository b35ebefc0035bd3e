// What the moves of all workloads are made of.
import type { ApiObject } from '@wherry/api';
import type { Moves, Script } from './script.ts';

export interface User {
  readonly script: Script;
  readonly nodes: number;
}

export interface Workload {
  /** The resources that its controllers watch, at which faults are aimed. */
  readonly resources: readonly string[];
  /** The ServiceAccounts of those controllers. */
  readonly controllers: readonly string[];
  /** Applied before the first round. */
  objects(user: User): readonly ApiObject[];
  readonly moves: Moves<User>;
}

export const anyNode = ({ script, nodes }: User): string => `node-${script.between(1, nodes)}`;
export const apply = ({ script }: User, ...objects: readonly ApiObject[]): void => script.attempt({ apply: objects });
export const run = ({ script }: User, command: string): void => script.attempt({ run: command });

export function remove(user: User, what: string): void {
  const cascade = user.script.pick('background', 'foreground', 'orphan');
  run(user, `delete ${what} --cascade=${cascade} --ignore-not-found --wait=false`);
}

/** Deletes an object, and creates another of its name. One that is applied too early would go with the old one. */
export function recreate(user: User, object: ApiObject): void {
  const what = `${object.kind}/${object.metadata?.name}`;
  remove(user, what);
  run(user, `wait --for=delete ${what} --timeout=10s`);
  user.script.wait(0, user.script.pick(0, 3_000));
  apply(user, object);
}

/** Runs a command on the first pod of an app. */
export function withPod({ script }: User, app: string, command: (name: string) => string): void {
  const saveAs = script.variable();
  script.attempt(
    { run: `get pods -l app=${app} -o name`, matches: '^pod/(\\S+)', saveAs },
    { run: command(`{{${saveAs}}}`) },
  );
}
