import type { Setup } from '../setup.ts';
import { apiserverSetups } from './apiserver.ts';
import { kubeletSetups } from './kubelet.ts';
import { leaderSetups } from './leaders.ts';
import { proxySetups } from './proxy.ts';
import { signers } from './signers.ts';
import { store } from './store.ts';

export const setups: readonly Setup[] = [
  store,
  ...apiserverSetups,
  ...leaderSetups,
  ...signers,
  ...kubeletSetups,
  ...proxySetups,
];
