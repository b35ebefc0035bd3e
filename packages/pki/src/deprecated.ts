// Names that an earlier release exported. They stay so that programs which import them keep working.

export {
  /** @deprecated Import it from `@wherry/daemon`. */
  writeAtomically,
  /** @deprecated Use `writeAtomically` of `@wherry/daemon`. */
  writeAtomically as writeDurably,
  /** @deprecated Use `writeAtomically` of `@wherry/daemon`. */
  writeAtomically as writeWhole,
} from '@wherry/daemon';
export { parseCertificateRequest } from './certificate-request.ts';
export {
  /** @deprecated Use `CertificateSpec`. */
  type CertificateSpec as CertificateWish,
  /** @deprecated Use `controlPlaneCertificates`. */
  controlPlaneCertificates as controlPlaneWishes,
  /** @deprecated Use `nodeCertificates`. */
  nodeCertificates as nodeWishes,
  /** @deprecated Use `storeCertificates`. */
  storeCertificates as storeWishes,
} from './certificate-specs.ts';
export {
  /** @deprecated Use `CertificateCheck`. */
  type CertificateCheck as Verdict,
  /** @deprecated Use `checkCertificate`. */
  checkCertificate as examine,
  /** @deprecated Use `RENEW_BEFORE_EXPIRY_MS`. */
  RENEW_BEFORE_EXPIRY_MS as RENEW_BEFORE_END_MS,
} from './check-certificate.ts';
export type {
  /** @deprecated Use `CertificateInfo`. */
  CertificateInfo as Listed,
} from './renew.ts';
export type {
  /** @deprecated Use `IssuedCertificate`. */
  IssuedCertificate as Made,
} from './tree.ts';
