import { recordBorders } from '../../../packages/store/src/testing/record-borders.ts';
import { isSegmentName } from '../../../packages/store/src/wal/recovery.ts';
import { type Scenario, Stage } from './stage.ts';
import type { Member } from './world/member.ts';

/**
 * A member's log is cut, and zeroed, at the border of each record, and then removed. Whenever the member refuses to
 * start, the operator restores the file. If it starts, the checkers judge what the cluster serves.
 *
 * With odd seeds it is the only member. Otherwise it alone of the survivors has the last acknowledged writes.
 */
export const losesEndOfLog: Scenario = async (seed) => {
  const stage = new Stage(seed, { founders: seed % 2 === 1 ? 1 : 3, snapshotCount: seed % 3 === 0 ? 5 : 10_000 });
  const { leader, followers } = await stage.begin();
  const [victim = leader, behind] = followers;
  behind?.kill();
  for (let round = 0; round < 4; round++) {
    stage.write(leader, 1 + stage.random.integer(3));
    await stage.advance(150);
  }
  leader.kill();
  victim.kill();
  behind?.start();

  const { disk } = victim;
  const name = (await disk.list()).findLast(isSegmentName) as string;
  const whole = await disk.read(name);
  // From the start on, since the loss of the last record alone may be harmless.
  const damages = recordBorders(whole).flatMap((offset) => [
    () => disk.zero(name, offset),
    () => disk.cut(name, offset),
  ]);
  for (const damage of [...damages, () => disk.lose(name)]) {
    damage();
    if (await starts(stage, victim)) {
      break;
    }
    const file = await disk.open(name);
    await file.write(whole, 0);
  }
  victim.start();
  await stage.leaderAmong(stage.cluster.members);
  await stage.finish();
};

async function starts(stage: Stage, member: Member): Promise<boolean> {
  member.isUnderRepair = true;
  member.start();
  await stage.until('its start or its refusal', () => member.running ?? (member.life === undefined || undefined));
  await stage.advance(1);
  member.isUnderRepair = false;
  return member.running !== undefined;
}
