/** A valid spec of a PodCertificateRequest. Its request has an Ed25519 key and no subject. */
export const podRequestSpec = {
  signerName: 'example.com/a',
  podName: 'p',
  podUID: 'pod-uid',
  serviceAccountName: 'default',
  serviceAccountUID: 'account-uid',
  nodeName: 'n',
  nodeUID: 'node-uid',
  stubPKCS10Request:
    'MH8wMwIBADAAMCowBQYDK2VwAyEAFcvkw91s0/OahXzA8cMWhPCH+K/bpkxETt8h/YmqvXWgADAFBgMrZXADQQDatfGgXtXGX5OHD1+cQKWYbAtlQboSsitkeSMHNzbPwDKZQ93sA2Hzk038hE/qwyaO1ieh+PdNN3uEvkhQO9cJ',
};
