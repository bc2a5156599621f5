/** `metallbctl drain NODE` and `undrain NODE`: set and remove the drain label, and wait until the traffic has moved. */
import { labelChange } from '../../../inspect/maintenance/index.ts'
import { type Command, type Flags, UsageError } from '../command.ts'
import { runCommand } from '../run-command.ts'
import { INSTALLATION_ONLY } from '../shared-flags.ts'
import { changeAndWait, MAINTENANCE_FLAGS } from './command.ts'

const FLAGS = {
  ...INSTALLATION_ONLY,
  ...MAINTENANCE_FLAGS,
} as const satisfies Flags

export const DRAIN = commandOf('drain')
export const UNDRAIN = commandOf('undrain')

export const drainCommand = (args: readonly string[]) => runCommand(DRAIN, args)
export const undrainCommand = (args: readonly string[]) => runCommand(UNDRAIN, args)

function commandOf(name: 'drain' | 'undrain'): Command<typeof FLAGS> {
  return {
    name,
    forms: ['NODE [--timeout DURATION]'],
    flags: FLAGS,
    async run({ values, positionals }) {
      const change = labelChange(nodeOf(positionals), name === 'drain')
      return changeAndWait(name, change, values, values['metallb-namespace'] ?? values.namespace)
    },
  }
}

/** Also `node/NAME`, as `kubectl get nodes -o name` prints it. @throws UsageError */
function nodeOf([word = '', ...more]: readonly string[]): string {
  const node = word.replace(/^nodes?\//, '')
  if (node === '' || more.length > 0) throw new UsageError('give the name of one node')
  return node
}
