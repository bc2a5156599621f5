/** Reads what FRR, frr-k8s and the API server say about BGP. Speakers of every release pass it on as text. */

import { RELOAD_FAILED } from '../../../control/speaker/frr-k8s/index.ts'
import { endsOf } from './error-chains.ts'
import { probeIn, type Warning } from './kubernetes.ts'

/** An entry of `notSent` in a speaker's answer is the prefix, a colon and a space, and the reason. */
export function notSentIn(entry: string) {
  const [prefix = '', ...reason] = entry.split(': ')
  return { prefix, cause: endsOf(reason.join(': ')), isWebhookDown: entry.includes('failed calling webhook') }
}

/** Why a configuration is refused. ConfigurationStates have only upstream's error text for that. */
export function configErrorIn(error = '') {
  return {
    isFailedReload: error.startsWith(RELOAD_FAILED),
    isForbidden: error.includes(' is forbidden: '),
    isAboutSecret: /secret/i.test(error),
    names: (object: string) => error.includes(`/${object} `),
  }
}

/** One of FRR's fixed reasons for a reset. */
export function isBfdReset(reason = ''): boolean {
  return reason.startsWith('BFD down')
}

/** The probes of the container frr ask frr-metrics, which answers 404 if a daemon is missing. */
export function lacksFrrDaemon(event: Warning | undefined): boolean {
  return probeIn(event) !== undefined && event!.message.endsWith('statuscode: 404')
}
