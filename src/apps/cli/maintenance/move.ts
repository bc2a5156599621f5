/** `metallbctl move service NS/NAME --to NODE`: names the preferred layer 2 owner, and waits until the address has moved. */
import { services } from '../../../api/index.ts'
import { objectKey } from '../../../core/object.ts'
import { PREFERRED_NODE_ANNOTATION } from '../../../core/service.ts'
import { type Facts, moveProgress, whyNotMovable } from '../../../inspect/maintenance/index.ts'
import { type Command, type Flags, type Given, UsageError } from '../command.ts'
import { Failed } from '../failure.ts'
import { runCommand } from '../run-command.ts'
import { subjectOf } from '../service-name.ts'
import { INSTALLATION } from '../shared-flags.ts'
import { type Change, changeAndWait, MAINTENANCE_FLAGS, requireNode, situationOf } from './command.ts'
import { plain } from './text.ts'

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
  words: ['service'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const { key, installation } = subjectOf(positionals, values)
    if (values.to === '' || values.clear === (values.to !== undefined))
      throw new UsageError('give either --to NODE or --clear')
    return changeAndWait('move', annotationChange(key, values), values, installation)
  },
}

export const moveCommand = (args: readonly string[]) => runCommand(MOVE, args)

function annotationChange(key: string, values: Given<typeof FLAGS>['values']): Change {
  const { to: node } = values
  return {
    check(before) {
      if (!before.facts.cluster.services.some(({ metadata }) => objectKey(metadata) === key))
        throw new Failed(plain(`there is no Service ${key}`))
      if (node === undefined) return
      requireNode(node, before)
      const refusal = whyNotMovable(key, node, situationOf(withPreference(before.facts, key, node), values))
      if (refusal !== undefined) throw new Failed(plain(refusal))
    },
    async apply(kube) {
      const [namespace, name] = key.split('/') as [string, string]
      const annotations = { [PREFERRED_NODE_ANNOTATION]: node ?? null }
      await kube.patch(services, { namespace, name }, { type: 'merge', body: { metadata: { annotations } } })
      return `Service ${key}: annotation ${PREFERRED_NODE_ANNOTATION} ${node ? `set to ${node}` : 'removed'}`
    },
    progress: (before, now) => moveProgress(key, node, before, now),
  }
}

function withPreference(facts: Facts, key: string, node: string): Facts {
  const changed = facts.cluster.services.map(service => {
    if (objectKey(service.metadata) !== key) return service
    const annotations = { ...service.metadata.annotations, [PREFERRED_NODE_ANNOTATION]: node }
    return { ...service, metadata: { ...service.metadata, annotations } }
  })
  return { ...facts, cluster: { ...facts.cluster, services: changed } }
}
