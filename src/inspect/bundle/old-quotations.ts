/** Speakers up to 0.2.0 repeat FRR's words unmasked. Later ones mask them as they read them, whatever they add. */
import { maskOutput } from '../../control/speaker/frr/index.ts'

/** The sentences of those releases, which cannot change any more. */
const QUOTATION =
  /(FRR refused its configuration|(?:FRR has not taken|frr-k8s refuses) the configuration of the node)[:,] (.*)/s

export function maskOldQuotation(message: string): string {
  return message.replace(QUOTATION, (_, words, said) => `${words}: ${maskOutput(said)}`)
}
