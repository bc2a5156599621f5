/** Can the new Pods run? This judges what the API server has answered to a dry run of each. */
import { seeDocs } from '../../core/text/manual.ts'
import { type Finding, failure, warning } from '../finding.ts'
import { amountOf, type Container, containersOf } from '../objects.ts'
import { lacksPermission } from '../permissions.ts'
import type { PodTrial } from './observation.ts'

export const IMPORTER = 'the import of the images'

/** Upstream's programs run in half of this, in which ours are killed. */
const MIN_MEMORY = '64Mi'
/** The containers in which our programs run. */
const PROGRAMS = ['controller', 'speaker', 'return-path', 'configure']

/** The run labels the namespace for privileged Pods. Before that, Pod Security's answer does not count. */
export function checkPods(trials: readonly PodTrial[], { isNamespacePrepared }: { isNamespacePrepared: boolean }) {
  return trials.flatMap((trial): Finding[] => {
    if (trial.refusal === undefined) return [...checkImages(trial), ...checkMemory(trial), ...checkJob(trial)]
    if (!isNamespacePrepared && trial.refusal.includes('violates PodSecurity')) return []
    return [findingForRefusal(trial, trial.refusal)]
  })
}

function findingForRefusal({ owner, leftOut }: PodTrial, refusal: string): Finding {
  const unknown = `it is not known whether the Pods of ${owner} can run`
  if (lacksPermission(refusal)) return warning(`${unknown}: ${refusal}`)
  if (leftOut)
    return warning(
      `${unknown}. A trial Pod was refused, perhaps only because it has no ${leftOut.join(' and no ')} ` +
        `before this run has created their objects: ${refusal}`,
    )
  // The dry run counts as one more Pod, and the real one takes the place of an old one.
  if (refusal.includes('exceeded quota'))
    return warning(`the quota has room for a Pod of ${owner} only if an old one frees enough: ${refusal}`)
  const remedy = owner === IMPORTER ? ' --registry needs no such Pod.' : ''
  return failure('admission', `the cluster refuses the Pods of ${owner}.${remedy} The API server says: ${refusal}`)
}

/** An imported image exists only on the nodes, and only under its own name. */
function checkImages({ owner, sent, admitted }: PodTrial): Finding[] {
  const imported = containersOf(sent).filter(({ imagePullPolicy }) => imagePullPolicy === 'Never')
  const result = containersOf(admitted ?? sent).filter(one => imported.some(({ name }) => name === one.name))
  const remedy = 'so imported images cannot run: add --registry'
  if (result.some(({ imagePullPolicy }) => imagePullPolicy === 'Always'))
    return [
      failure('image-import', `the cluster makes the Pods of ${owner} pull their images (AlwaysPullImages), ${remedy}`),
    ]
  const renamed = result.find(one => !imported.some(({ image }) => image === one.image))
  return renamed
    ? [failure('image-import', `the cluster changes an image of ${owner} to ${renamed.image}, ${remedy}`)]
    : []
}

/** The limit may be the user's own, or the default of a LimitRange. */
function* checkMemory({ owner, sent, admitted = sent }: PodTrial): Iterable<Finding> {
  // frr-k8s has a container named controller too.
  const isOurs = ({ name = '', image = '' }: Container) => PROGRAMS.includes(name) && !image.includes('frr-k8s')
  for (const { resources } of containersOf(admitted).filter(isOurs)) {
    const limit = resources?.limits?.memory
    if (limit !== undefined && amountOf(limit) < amountOf(MIN_MEMORY))
      yield failure(
        'memory-limit',
        `${owner} has the memory limit ${limit}, and our programs need at least ${MIN_MEMORY}. ` +
          `Raise it first (${seeDocs('docs/performance.md#footprint')})`,
      )
  }
}

/** A Job ends only when all its containers have. A sidecar among the init containers does not hold it up. */
function* checkJob({ owner, sent, admitted = sent }: PodTrial): Iterable<Finding> {
  const isOurs = ({ name }: Container) => sent.spec?.containers?.some(one => one.name === name)
  const added = admitted.spec?.containers?.find(container => !isOurs(container))
  if (added && owner.startsWith('Job '))
    yield failure(
      'job-sidecar',
      `the cluster adds the container ${added.name} to the Pod of ${owner}, which then never ends. ` +
        'Turn that off for the namespace, or by an annotation in the value controller.podAnnotations',
    )
}
