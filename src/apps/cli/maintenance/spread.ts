/** `metallbctl spread`: removes the records of `--no-fail-back`, and waits until the addresses have moved. */
import { spreadChange } from '../../../inspect/maintenance/index.ts'
import { type Command, type Flags, UsageError } from '../command.ts'
import { decisionOptions } from '../decision-flags.ts'
import { runCommand } from '../run-command.ts'
import { INSTALLATION_ONLY } from '../shared-flags.ts'
import { changeAndWait, MAINTENANCE_FLAGS } from './command.ts'

const FLAGS = {
  ...INSTALLATION_ONLY,
  ...MAINTENANCE_FLAGS,
} as const satisfies Flags

export const SPREAD: Command<typeof FLAGS> = {
  name: 'spread',
  forms: ['[--timeout DURATION]'],
  examples: ['--timeout 2m'],
  flags: FLAGS,
  async run({ values, positionals }) {
    if (positionals.length > 0) throw new UsageError('spread takes no arguments: it applies to all Services')
    const change = spreadChange(decisionOptions(values))
    return changeAndWait('spread', change, values, values['metallb-namespace'] ?? values.namespace)
  },
}

export const spreadCommand = (args: readonly string[]) => runCommand(SPREAD, args)
