// Upstream: k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go.

import type { ApiObject } from '@wherry/api';
import type { Context } from '../../command-line/context.ts';
import { ErrorReporter } from '../../command-line/error-reporter.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, resolveTargets } from '../../objects/targets.ts';
import { writeOptions } from '../../objects/write.ts';
import { withSession } from '../../session/session.ts';
import { parseInteger } from '../create/generators.ts';
import type { AutoscaleFlags } from './command.ts';

export function autoscale(context: Context, args: readonly string[], flags: AutoscaleFlags): Promise<void> {
  const [min, max] = [parseInteger('--min', flags.min ?? '-1'), parseInteger('--max', flags.max)];
  if (max < 1) throw new CommandError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  if (max < min)
    throw new CommandError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
  return withSession(context, flags, async (session) => {
    const errors = new ErrorReporter(context);
    const resource = await session.discovery.find('horizontalpodautoscalers');
    for (const target of await resolveTargets(session, args, flags)) {
      await errors.attempt(async () => {
        const { apiVersion, kind } = await fetchTarget(session, target);
        const autoscaler = {
          apiVersion: 'autoscaling/v2',
          kind: 'HorizontalPodAutoscaler',
          metadata: { name: flags.name ?? target.name },
          spec: {
            scaleTargetRef: { apiVersion, kind, name: target.name },
            ...(min > 0 ? { minReplicas: min } : {}),
            maxReplicas: max,
            ...(flags.cpuPercent === undefined
              ? {}
              : { metrics: [cpuMetric(parseInteger('--cpu-percent', flags.cpuPercent))] }),
          },
        } as ApiObject;
        const options = writeOptions(flags, target.namespace ?? session.namespace);
        const created =
          flags.dryRun === 'client' ? autoscaler : await session.client.create(resource, autoscaler, options);
        await report(context, flags, resource, created, 'autoscaled');
      });
    }
  });
}

function cpuMetric(averageUtilization: number) {
  return { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } };
}
