/**
 * Flags of controller and speakers that change their decisions, for commands that predict these. `--require-majority` and `--hold-down`
 * are missing: their effect depends on the current state of the speakers, so it is listed under "Not known".
 */
import { sha256 } from '../../adapters/system/hash.ts'
import type { ExplainOptions } from '../../inspect/explain/index.ts'
import type { Flags } from './command.ts'

export const DECISION_FLAGS = {
  'lb-class': {
    type: 'string',
    default: '',
    value: 'CLASS',
    help: 'value of the flag --lb-class of controller and speakers',
  },
  'ignore-exclude-lb': { type: 'boolean', default: false, help: 'the speakers have this flag' },
  'balanced-placement': { type: 'boolean', default: false, help: 'the speakers have this flag' },
  'drain-cordoned': { type: 'boolean', default: false, help: 'the speakers have this flag' },
} as const satisfies Flags

export interface DecisionValues {
  readonly 'lb-class': string
  readonly 'ignore-exclude-lb': boolean
  readonly 'balanced-placement': boolean
  readonly 'drain-cordoned': boolean
}

export function decisionOptions(values: DecisionValues): ExplainOptions {
  return {
    hash: sha256,
    lbClass: values['lb-class'],
    ignoreExcludeLb: values['ignore-exclude-lb'],
    balanced: values['balanced-placement'],
    drainCordoned: values['drain-cordoned'],
  }
}
