/** The changes that `drain`, `undrain` and `move` make, and when they are refused. */
import { nodes, services } from '../../api/index.ts'
import { formatProblem } from '../../core/config/index.ts'
import { objectKey } from '../../core/kubernetes/object.ts'
import { DRAIN_LABEL, PREFERRED_NODE_ANNOTATION } from '../../core/kubernetes/service.ts'
import { escapeControls } from '../../core/text/controls.ts'
import { shortList } from '../../core/text/words.ts'
import type { KubeApi } from '../../ports/index.ts'
import type { ExplainOptions } from '../explain/index.ts'
import { Failed } from '../failed.ts'
import type { SpeakerClient } from '../source/index.ts'
import { drainProgress } from './drain.ts'
import { moveProgress, whyNotMovable } from './move.ts'
import type { Progress } from './progress.ts'
import { type Facts, Situation } from './situation.ts'
import { undrainProgress } from './undrain.ts'

export interface Change {
  /** Called first. Throws Failed if the change must not be made. */
  check(before: Situation): void
  /** Returns a sentence that says what was changed. */
  apply(kube: Pick<KubeApi, 'get' | 'patch' | 'replace'>): Promise<string>
  progress(before: Situation, now: Situation, client: Pick<SpeakerClient, 'connections'>): Progress | Promise<Progress>
}

export function labelChange(node: string, drains: boolean): Change {
  return {
    check: before => requireNode(node, before),
    async apply(kube) {
      const labels = { [DRAIN_LABEL]: drains ? '' : null }
      await kube.patch(nodes, { name: node }, { type: 'merge', body: { metadata: { labels } } })
      return `node ${node}: label ${DRAIN_LABEL} ${drains ? 'set' : 'removed'}`
    },
    progress: (before, now) => (drains ? drainProgress : undrainProgress)(node, before, now),
  }
}

/** Without a node, the preference is removed. */
export function annotationChange(key: string, node: string | undefined, options: ExplainOptions): Change {
  return {
    check(before) {
      if (!before.facts.cluster.services.some(({ metadata }) => objectKey(metadata) === key))
        throw new Failed(escapeControls(`there is no Service ${key}`))
      if (node === undefined) return
      requireNode(node, before)
      const refusal = whyNotMovable(key, node, situationOf(withPreference(before.facts, key, node), options))
      if (refusal !== undefined) throw new Failed(escapeControls(refusal))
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

/** @throws Failed */
export function situationOf(facts: Facts, options: ExplainOptions): Situation {
  const situation = Situation.of(facts, options)
  if (situation instanceof Situation) return situation
  const { problems } = situation
  const message = 'the configuration is not valid, so it is not known what the speakers should announce'
  throw new Failed(escapeControls(`${message}: ${shortList(problems.map(formatProblem))}`), { problems })
}

/** @throws Failed */
function requireNode(node: string, { state }: Situation): void {
  if (state.nodes.has(node)) return
  throw new Failed(
    escapeControls(`there is no node ${node}; the cluster has ${shortList([...state.nodes.keys()].sort())}`),
  )
}
