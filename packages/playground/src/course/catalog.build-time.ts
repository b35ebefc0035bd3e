// Describes the lab's experiments, so that the page needs neither the YAML reader nor the simulation.
import { manifestPaths } from '@wherry/lab';
import { whyNotSimulated } from '@wherry/simulation/lab';
import { builtInExperiment, experimentNames } from './experiments.ts';

export { sources } from './files.build-time.ts';

const experiments = experimentNames.map(builtInExperiment).map((experiment) => {
  const { name, title, description, cluster } = experiment;
  const needsFiles = manifestPaths(experiment.steps).length > 0 ? 'it applies files of your machine' : undefined;
  return { name, title, description, cluster, whyNot: whyNotSimulated(experiment) ?? needsFiles };
});

export const text = JSON.stringify(experiments);
