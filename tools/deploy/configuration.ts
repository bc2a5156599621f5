/** Makes the decision of the chart's Job in advance, so that the user sees it before anything is built or changed. */
import type { PodResource } from '../../src/api/index.ts'
import { entriesIn, FLAGS, settingsOf } from '../../src/apps/configure/input.ts'
import { parseFlags } from '../../src/apps/flags.ts'
import { type Decision, decide, type Entries, readRequest, SECRET } from '../../src/control/configure/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import type { Cluster } from './cluster.ts'

interface Rendered extends KubeObject {
  spec?: { template?: Pick<PodResource, 'spec'> }
}

/** The pools, advertisements and peers, which the chart keeps in a Secret for its Job. */
export function entriesOf(objects: readonly KubeObject[]): Entries {
  return entriesIn(objects.find(({ metadata }) => metadata.name === SECRET)!)
}

/** Rejects with the Job's refusal. */
export async function previewJob(cluster: Cluster, objects: readonly Rendered[]): Promise<Decision> {
  const job = objects.find(({ metadata }) => metadata.annotations?.['helm.sh/hook']?.includes('post-upgrade'))
  const args = job?.spec?.template?.spec?.containers?.[0]?.args
  if (args === undefined) return { steps: [], edits: [], accepted: [], skipped: [] }
  const parsed = parseFlags(FLAGS, args, {})
  if (parsed.kind !== 'run') throw new Error(`the values give the chart's Job an invalid flag: ${args.join(' ')}`)
  return decide(await readRequest(cluster, settingsOf(parsed.flags), entriesOf(objects)))
}
