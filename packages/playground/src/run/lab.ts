// The lab's reader and runner. They are loaded with the first experiment.
import {
  answerOf,
  answerParagraphs,
  type Experiment,
  figureOf,
  isWorthTelling,
  partLines,
  type RunResult,
  readExperiment,
  renderReport,
  sentenceOf,
  tellStory,
} from '@wherry/lab';
import { playOn, whyNotSimulated } from '@wherry/simulation/lab';
import { builtInExperiment, builtInText } from '../course/experiments.ts';
import { resolveFrom } from '../course/folder.ts';
import { text as reportPage } from '../files/report-page.build-time.ts';
import type { ExperimentStatus } from '../protocol/status.ts';

export { builtInText, playOn };

/**
 * @param name with its folder in the editor, if it is in one
 * @param text absent for a built-in experiment
 * @throws Error if it is invalid, or needs real processes
 */
export function loadExperiment(name: string, text?: string): Experiment {
  // The step refuses a path that leads out of the editor, as it refuses any that is not there.
  const locate = (path: string): string => (resolveFrom(name, path) ?? path) || '.';
  const experiment =
    text === undefined ? builtInExperiment(name) : readExperiment(name, text, true, {}, 'upstream', locate);
  const reason = whyNotSimulated(experiment);
  if (reason === undefined) {
    return experiment;
  }
  throw new Error(`"${name}" needs real processes: ${reason}. Install Wherry, and use "wherry lab run".`);
}

export const reportOf = (result: RunResult): string => renderReport(result, JSON.parse(reportPage));

export function outcomeOf(result: RunResult): NonNullable<ExperimentStatus['outcome']> {
  const story = tellStory(result);
  return {
    verdict: result.held ? 'passed' : 'failed',
    answer: answerParagraphs(answerOf(result, story)).flat(),
    episodes: story.episodes.map(({ fromMs, statements }) =>
      statements.map((each) => ({
        phase: each.phase,
        text: sentenceOf(each),
        ...(!each.isOverall && { afterMs: each.atMs - fromMs }),
      })),
    ),
    expectations: result.expectations.filter(isWorthTelling).map((each) => {
      const { name, upstream, held } = each;
      return { name, observed: figureOf(each).text, parts: partLines(each.parts ?? []), upstream, held };
    }),
    violations: result.invariants.filter(({ verdict }) => verdict === 'violated').map(({ what }) => what),
  };
}
