// Upstream: k8s.io/kubectl/pkg/cmd/autoscale/autoscale.go.
import type { Context } from '../../command-line/context.ts';
import { parseInteger } from '../../command-line/integers.ts';
import { CommandError } from '../../errors/command-error.ts';
import { report } from '../../objects/report.ts';
import { fetchTarget, forEachTarget } from '../../objects/targets.ts';
import { createGenerated } from '../../objects/write.ts';
import type { AutoscaleFlags } from './command.ts';

export function autoscale(context: Context, args: readonly string[], flags: AutoscaleFlags): Promise<void> {
  const min = parseInteger('--min', flags.min ?? '-1');
  const max = parseInteger('--max', flags.max);
  if (max < 1) {
    throw new CommandError(`--max=MAXPODS is required and must be at least 1, max: ${max}`);
  }
  if (max < min) {
    throw new CommandError(`--max=MAXPODS must be larger or equal to --min=MINPODS, max: ${max}, min: ${min}`);
  }
  if (flags.cpu !== undefined && flags.cpuPercent !== undefined) {
    throw new CommandError('--cpu-percent and --cpu are mutually exclusive');
  }
  const cpu = flags.cpuPercent === undefined ? flags.cpu : `${flags.cpuPercent}%`;
  const metrics: object[] = [];
  if (cpu) {
    metrics.push(metric('cpu', cpu, 'm'));
  }
  if (flags.memory) {
    metrics.push(metric('memory', flags.memory, 'Mi'));
  }
  return forEachTarget(context, args, flags, async (session, target) => {
    const { apiVersion, kind } = await fetchTarget(session, target);
    if (!target.resource.subresources?.some(({ name }) => name === 'scale')) {
      throw new CommandError(`cannot autoscale a ${kind}: it has no scale subresource`);
    }
    const autoscaler = {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name: flags.name ?? target.name },
      spec: {
        scaleTargetRef: { apiVersion, kind, name: target.name },
        ...(min > 0 ? { minReplicas: min } : {}),
        maxReplicas: max,
        metrics,
      },
    };
    const { resource, object } = await createGenerated(
      { ...session, namespace: target.namespace ?? session.namespace },
      flags,
      autoscaler,
      'wherry-autoscale',
    );
    await report(context, flags, resource, object, 'autoscaled');
  });
}

/** @param unit of a number without one */
function metric(name: string, text: string, unit: string) {
  const target = text.endsWith('%')
    ? { type: 'Utilization', averageUtilization: parseInteger(`--${name}`, text.slice(0, -1)) }
    : { type: 'AverageValue', averageValue: /^[\d.]+$/.test(text) ? text + unit : text };
  return { type: 'Resource', resource: { name, target } };
}
