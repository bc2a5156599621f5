/**
 * Flags of controller and speakers that change their decisions, for commands that predict these. `--require-majority`
 * and `--hold-down` are missing: their effect depends on the current state of the speakers, so it is listed under "Not
 * known".
 */
import { sha256 } from '../../adapters/system/hash.ts'
import type { ExplainOptions } from '../../inspect/explain/index.ts'
import type { Flags, Given } from './command.ts'

export const DECISION_FLAGS = {
  'lb-class': {
    type: 'string',
    value: 'CLASS',
    help: 'class of controller and speakers (default: --lb-class of their Pods)',
  },
  'ignore-exclude-lb': { type: 'boolean', help: 'as if the speakers had this flag (default: as in their Pods)' },
  'balanced-placement': { type: 'boolean', help: 'as if the speakers had this flag (default: as in their Pods)' },
  'drain-cordoned': { type: 'boolean', help: 'as if the speakers had this flag (default: as in their Pods)' },
} as const satisfies Flags

export function decisionOptions(values: Given<typeof DECISION_FLAGS>['values']): ExplainOptions {
  return {
    hash: sha256,
    lbClass: values['lb-class'],
    ignoreExcludeLb: values['ignore-exclude-lb'],
    balanced: values['balanced-placement'],
    drainCordoned: values['drain-cordoned'],
  }
}
