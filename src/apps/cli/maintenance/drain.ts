/** `metallbctl drain NODE` and `undrain NODE`: set and remove the drain label, and wait until the traffic has moved. */
import { labelChange, withConnections } from '../../../inspect/maintenance/index.ts'
import { type Command, type Flags, UsageError } from '../command.ts'
import { runCommand } from '../run-command.ts'
import { INSTALLATION_ONLY } from '../shared-flags.ts'
import { changeAndWait, MAINTENANCE_FLAGS } from './command.ts'

const FLAGS = {
  ...INSTALLATION_ONLY,
  ...MAINTENANCE_FLAGS,
} as const satisfies Flags

const DRAIN_FLAGS = {
  'wait-for-connections': {
    type: 'boolean',
    default: false,
    help: 'also wait until no kept connection passes through the node',
  },
  ...FLAGS,
} as const satisfies Flags

export const DRAIN: Command<typeof DRAIN_FLAGS> = {
  name: 'drain',
  forms: ['NODE [--wait-for-connections] [--timeout DURATION]'],
  examples: ['node1', 'node1 --wait-for-connections --timeout 10m'],
  flags: DRAIN_FLAGS,
  async run({ values, positionals }) {
    const node = nodeOf(positionals)
    const change = withConnections(labelChange(node, true), node, values['wait-for-connections'])
    return changeAndWait('drain', change, values, values['metallb-namespace'] ?? values.namespace)
  },
}

export const UNDRAIN: Command<typeof FLAGS> = {
  name: 'undrain',
  forms: ['NODE [--timeout DURATION]'],
  examples: ['node1'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const change = labelChange(nodeOf(positionals), false)
    return changeAndWait('undrain', change, values, values['metallb-namespace'] ?? values.namespace)
  },
}

export const drainCommand = (args: readonly string[]) => runCommand(DRAIN, args)
export const undrainCommand = (args: readonly string[]) => runCommand(UNDRAIN, args)

/** Also `node/NAME`, as `kubectl get nodes -o name` prints it. @throws UsageError */
function nodeOf([word = '', ...more]: readonly string[]): string {
  const node = word.replace(/^nodes?\//, '')
  if (node === '' || more.length > 0) throw new UsageError('give the name of one node')
  return node
}
