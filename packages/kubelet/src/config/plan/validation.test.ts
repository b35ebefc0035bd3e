import { expect, it } from 'vitest';
import { configurationProblems } from './validation.ts';

const valid = {
  imageGc: { high: 0.85, low: 0.8 },
  shutdown: { allMs: 30_000, criticalMs: 10_000 },
  rotatesServerCertificates: true,
};

const allowing = (...allowlist) => ({ pullVerification: { policy: 'NeverVerifyAllowlistedImages', allowlist } });

it.each([
  [{}, '', undefined],
  [{ imageGc: { high: 0.7, low: 0.8 } }, '', '(--image-gc-low-threshold) 80 must be less than'],
  [{ shutdown: { allMs: 1_000, criticalMs: 2_000 } }, '', '{2s} must be <= shutdownGracePeriod {1s}'],
  [{ restartBackoffMsMax: 999 }, '', '(got: 0.999 seconds) must be set between 1s and 300s'],
  [{ restartBackoffMsMax: 301_000 }, '', 'must be set between 1s and 300s'],
  [
    { imageGc: { ...valid.imageGc, ageMsMin: 120_000, ageMsMax: 60_000 } },
    '',
    'imageMaximumGCAge 1m0s must be greater',
  ],
  [{ pullVerification: { policy: 'AlwaysVerify', allowlist: ['a.test/*'] } }, '', "can't set `preloadedImages"],
  [allowing('a.test/*', 'a.test/b'), '', undefined],
  [allowing('a.test/b*'), '', "only patterns ending with '/*' are allowed"],
  [allowing('a.test/b:1'), '', 'neither tag nor digest is accepted'],
  [allowing('/*'), '', 'at least registry hostname is required'],
  [{}, 'GracefulNodeShutdown', 'requires feature gate GracefulNodeShutdown'],
  [{}, 'RotateKubeletServerCertificate', 'requires feature gate RotateKubeletServerCertificate'],
])('%j with "%s" off has the problem: %s', (change, gate, problem) => {
  expect(configurationProblems({ ...valid, ...change }, { gates: new Map([[gate, false]]) })).toEqual(
    problem === undefined ? [] : [expect.stringContaining(problem)],
  );
});
