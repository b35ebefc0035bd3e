// Upstream: pkg/printers/internalversion/printers.go, printComponentStatus.
import type { ComponentStatus } from '@wherry/api';
import { nameColumn, text } from '../strategy/columns.ts';
import { defineStrategy } from '../strategy/define.ts';

export const componentStatusStrategy = defineStrategy<ComponentStatus>({
  columns: [
    nameColumn,
    text('Status', (component) => {
      const status = healthyCondition(component)?.status;
      if (status === undefined) {
        return 'Unknown';
      }
      return status === 'True' ? 'Healthy' : 'Unhealthy';
    }),
    text('Message', (component) => healthyCondition(component)?.message ?? ''),
    text('Error', (component) => healthyCondition(component)?.error ?? ''),
  ],
});

function healthyCondition(component: ComponentStatus): NonNullable<ComponentStatus['conditions']>[number] | undefined {
  return (component.conditions ?? []).find((condition) => condition.type === 'Healthy');
}
