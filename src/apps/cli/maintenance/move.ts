/**
 * `metallbctl move service NS/NAME --to NODE`: names the preferred layer 2 owner, and waits until the address has
 * moved.
 */
import { annotationChange } from '../../../inspect/maintenance/index.ts'
import { type Command, type Flags, UsageError } from '../command.ts'
import { decisionOptions } from '../decision-flags.ts'
import { runCommand } from '../run-command.ts'
import { subjectOf } from '../service-name.ts'
import { INSTALLATION } from '../shared-flags.ts'
import { changeAndWait, MAINTENANCE_FLAGS } from './command.ts'

const FLAGS = {
  to: { type: 'string', value: 'NODE', help: 'node that announces the Service for as long as it can' },
  clear: { type: 'boolean', default: false, help: 'remove the preference' },
  namespace: { type: 'string', short: 'n', value: 'NAME', help: 'namespace of the Service' },
  ...INSTALLATION,
  ...MAINTENANCE_FLAGS,
} as const satisfies Flags

export const MOVE: Command<typeof FLAGS> = {
  name: 'move',
  forms: ['service NAMESPACE/NAME --to NODE [--timeout DURATION]', 'service NAMESPACE/NAME --clear'],
  examples: ['service shop/web --to node2', 'service shop/web --clear'],
  words: ['service'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const { key, installation } = subjectOf(positionals, values)
    if (values.to === '' || values.clear === (values.to !== undefined))
      throw new UsageError('give either --to NODE or --clear')
    return changeAndWait('move', annotationChange(key, values.to, decisionOptions(values)), values, installation)
  },
}

export const moveCommand = (args: readonly string[]) => runCommand(MOVE, args)
