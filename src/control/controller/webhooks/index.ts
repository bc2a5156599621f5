import { type AdmissionOptions, admissionHandlers } from './admission.ts'
import { convertReview } from './conversion.ts'
import { CONVERSION_PATH } from './endpoints.ts'
import type { Handler } from './review.ts'

export { ENDPOINTS } from './endpoints.ts'
export type { PoolUsers } from './losses.ts'
export {
  isProtected,
  losersOf,
  lossRefusal,
  lossWarning,
  type PoolChange,
  PROTECTION_ADVICE,
  usersOf,
} from './pool-users.ts'
export { type Handler, isJson } from './review.ts'
export { poolSequence, sequenceFor } from './sequences.ts'
export { refusalsOf } from './validate.ts'

/** All handlers for API servers, by path. */
export function webhookHandlers(options: AdmissionOptions): Record<string, Handler> {
  return { ...admissionHandlers(options), [CONVERSION_PATH]: convertReview }
}
