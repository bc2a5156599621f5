export { CONVERTED_CRD } from './inject.ts'
export { CertificateRotation } from './rotation.ts'
export { ServingPair } from './serving.ts'
