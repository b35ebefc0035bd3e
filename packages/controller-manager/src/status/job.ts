import type { Job, JobCondition } from '@wherry/api';

/** The Complete or Failed condition of a Job that has finished. */
export function finishedCondition(job: Job): JobCondition | undefined {
  return job.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  );
}

export const isFinished = (job: Job): boolean => finishedCondition(job) !== undefined;
