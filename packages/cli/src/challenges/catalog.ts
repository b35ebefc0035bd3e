import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Context, readLabFile } from '@wherry/clusters/home';
import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import { type Challenge, readChallenge } from '@wherry/lab';

/** The path of each challenge's file by its name. The files' numbers set the order. */
function challengeFiles({ root }: Pick<Context, 'root'>): ReadonlyMap<string, string> {
  const folder = join(root, 'docs/learn/course/challenges');
  const matches = readdirSync(folder)
    .sort()
    .map((file) => /^\d+-(.+)\.yaml$/.exec(file));
  return new Map(matches.filter((match) => match !== null).map(([file, name = '']) => [name, join(folder, file)]));
}

export const allChallenges = (context: Pick<Context, 'root'>): readonly Challenge[] =>
  [...challengeFiles(context).keys()].map((name) => findChallenge(context, name));

/**
 * @param drillNames further names that an unknown one may be a misspelling of
 * @throws Failure for an unknown name
 */
export function findChallenge(
  context: Pick<Context, 'root'>,
  name: string,
  drillNames: readonly string[] = [],
): Challenge {
  const files = challengeFiles(context);
  const path = files.get(name);
  if (path !== undefined) {
    return readChallenge(name, readLabFile(path));
  }
  const names = [...files.keys()];
  const listed = `: there are ${names.join(', ')}, and the drills of "list --drills"`;
  const advice = didYouMean(name, [...names, ...drillNames]) ?? listed;
  throw new Failure(`There is no challenge ${JSON.stringify(name)}${advice}`);
}
