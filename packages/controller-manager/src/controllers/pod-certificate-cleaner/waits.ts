import { declareWait } from '@wherry/daemon';

export const NEXT_CLEANING = declareWait({
  id: 'pod-certificate-cleaner',
  kind: 'period',
  reason: 'until the next check of old PodCertificateRequests',
  ms: 300_000,
  upstream: {
    source: 'cmd/kube-controller-manager/app/certificates.go, newPodCertificateRequestCleanerController',
    length: '5 min, for requests that are 15 min old',
  },
  standing: { kind: 'unchecked', why: 'It takes a quarter of an hour, and no flag shortens it.' },
});
