// Describes the lab's experiments and challenges, so that the page needs neither the YAML reader nor the simulation.
import { manifestPaths, readChallenge } from '@wherry/lab';
import { whyNotSimulated } from '@wherry/simulation/lab';
import { whyNotPlayable } from './challenges.ts';
import { builtInExperiment, experimentNames } from './experiments.ts';
import { builtInNames, builtInText } from './files.ts';

export { sources } from './files.build-time.ts';

const experiments = experimentNames.map(builtInExperiment).map((experiment) => {
  const { name, title, learn, cluster } = experiment;
  const needsFiles = manifestPaths(experiment.steps).length > 0 ? 'it applies files of your machine' : undefined;
  return { name, title, learn, cluster, whyNot: whyNotSimulated(experiment) ?? needsFiles };
});

const challenges = builtInNames('challenge').map((name) => {
  const challenge = readChallenge(name, builtInText('challenge', name));
  const { title, difficulty, complaint, hints, solution } = challenge;
  return { name, title, difficulty, complaint, hints, cause: solution.cause, whyNot: whyNotPlayable(challenge) };
});

export const text = JSON.stringify({ experiments, challenges });
