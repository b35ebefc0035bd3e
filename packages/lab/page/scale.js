// The timeline's axis. A run may wait for minutes and then recover within a second, so long waits can be shortened.

/** A wait keeps its scale for this share of the main part at each of its ends, but at least for this long. */
const KEPT_SHARE = 1 / 100;
const KEPT_MS_MIN = 2_000;
/** A wait is shortened if it is this many times longer than what it keeps. */
const SHORTENED_FROM = 10;

/** Converts between the times of a run and places on the axis, which are milliseconds since its start less what is left out. */
// biome-ignore lint/correctness/noUnusedVariables: timeline.js uses it; the page joins the scripts.
class TimeScale {
  /** @param cuts in order: the periods that are shown as if they were `shownMs` long */
  constructor(run, cuts = []) {
    this.run = run;
    this.cuts = cuts;
  }

  /** Shortens the long waits between the statements of the story. */
  static ofStory(run) {
    const { fromMs, toMs } = run.main;
    const keptMs = Math.max(KEPT_MS_MIN, (toMs - fromMs) * KEPT_SHARE);
    const told = run.statements.map(({ atMs }) => atMs).filter((atMs) => atMs >= fromMs && atMs <= toMs);
    const moments = [...told, toMs].sort((a, b) => a - b);
    const cuts = moments
      .slice(1)
      .map((atMs, index) => ({ fromMs: moments[index] + keptMs, toMs: atMs - keptMs, shownMs: 1.5 * keptMs }))
      .filter((cut) => cut.toMs - cut.fromMs + 2 * keptMs > SHORTENED_FROM * keptMs);
    return new TimeScale(run, cuts);
  }

  placeOf(atMs) {
    let place = atMs - this.run.startedMs;
    for (const { fromMs, toMs, shownMs } of this.cuts) {
      const share = Math.min(1, Math.max(0, (atMs - fromMs) / (toMs - fromMs)));
      place -= share * (toMs - fromMs - shownMs);
    }
    return place;
  }

  timeAt(place) {
    let atMs = this.run.startedMs + place;
    for (const { fromMs, toMs, shownMs } of this.cuts) {
      const share = Math.min(1, Math.max(0, (place - this.placeOf(fromMs)) / shownMs));
      atMs += share * (toMs - fromMs - shownMs);
    }
    return atMs;
  }

  /** The periods between two times that are to scale. */
  periodsToScale(fromMs, toMs) {
    const starts = [fromMs, ...this.cuts.map((cut) => Math.max(fromMs, cut.toMs))];
    const ends = [...this.cuts.map((cut) => Math.min(toMs, cut.fromMs)), toMs];
    return starts.map((start, index) => ({ fromMs: start, toMs: ends[index] }));
  }
}
