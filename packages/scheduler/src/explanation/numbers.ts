import { counted } from '@wherry/formats';
import type { Numbers } from '../framework/plugin.ts';

const BINARY = ['', 'Ki', 'Mi', 'Gi', 'Ti'] as const;

/** `cpu: 500m needed, 200m of 4 free`. */
export function numbersText(numbers: Numbers): string {
  if (typeof numbers === 'string') {
    return numbers;
  }
  return numbers
    .map(([name, needed, used, total]) => {
      if (name === 'pods') {
        return `${counted(used, 'pod')} of at most ${total}`;
      }
      const text = (amount: number): string => amountText(name, amount);
      return `${name}: ${text(needed)} needed, ${text(Math.max(0, total - used))} of ${text(total)} free`;
    })
    .join('; ');
}

/** Formats CPU as a quantity, and bytes to one decimal of the largest binary unit that fits. */
function amountText(name: string, amount: number): string {
  if (name === 'cpu') {
    return amount % 1000 === 0 ? `${amount / 1000}` : `${amount}m`;
  }
  if (name !== 'memory' && name !== 'ephemeral-storage' && !name.startsWith('hugepages-')) {
    return `${amount}`;
  }
  const power = Math.min(BINARY.length - 1, Math.floor(Math.log2(Math.max(1, amount)) / 10));
  return `${Math.round((amount / 1024 ** power) * 10) / 10}${BINARY[power]}`;
}
