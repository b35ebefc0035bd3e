import type { Scenario } from '../play.ts';
import { administration } from './administration.ts';
import { autoscaling } from './autoscaling.ts';
import { nodeChanges } from './changes/nodes.ts';
import { policyChanges } from './changes/policies.ts';
import { serviceChanges } from './changes/services.ts';
import { volumeChanges } from './changes/volumes.ts';
import { workloadChanges } from './changes/workloads.ts';
import { deployments } from './deployments.ts';
import { devices } from './devices.ts';
import { jobs } from './jobs.ts';
import { policies } from './policies.ts';
import { scheduling } from './scheduling.ts';
import { services } from './services.ts';
import { sets } from './sets.ts';
import { volumes } from './volumes.ts';

export const scenarios: Readonly<Record<string, Scenario>> = {
  ...deployments,
  ...sets,
  ...jobs,
  ...services,
  ...policies,
  ...volumes,
  ...scheduling,
  ...devices,
  ...administration,
  ...autoscaling,
  ...workloadChanges,
  ...serviceChanges,
  ...policyChanges,
  ...volumeChanges,
  ...nodeChanges,
};
