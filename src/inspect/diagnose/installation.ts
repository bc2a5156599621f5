/** Whether controller and speakers run, and can be asked. */
import type { LeaseResource } from '../../api/index.ts'
import { formatReason } from '../../core/reason.ts'
import { type Cluster, podsOf, whyIdle } from '../explain/index.ts'
import { type Check, checksOf } from './check.ts'
import type { Facts } from './facts.ts'
import { expectedOn } from './placement.ts'

const { pass, warn, fail, unknown, skipped } = checksOf('installation')

/** The facts that do not depend on a Service. */
type Installation = Pick<Facts, 'cluster' | 'isLive' | 'controller' | 'members' | 'answers'>

export function checkInstallation(facts: Installation): Check[] {
  const { cluster, isLive } = facts
  if (cluster.pods === undefined) {
    const summary = isLive ? 'the Pods of MetalLB cannot be read' : 'the files contain no Pods of MetalLB'
    return [(isLive ? unknown : skipped)('processes', summary)]
  }
  return [
    ...checkKinds(cluster),
    checkController(facts),
    ...checkSpeakers(facts),
    ...checkWebhook(facts),
    ...checkVersions(cluster),
    ...checkOthers(facts),
  ]
}

/** Without these, controller and speakers wait and do nothing. */
const NEEDED = ['ipaddresspools', 'l2advertisements', 'bgpadvertisements', 'bgppeers', 'bfdprofiles', 'communities']

function checkKinds({ missing = [] }: Cluster): Check[] {
  const lacking = NEEDED.filter(kind => missing.includes(kind))
  if (lacking.length === 0) return []
  const summary = `the API server does not know MetalLB's ${lacking.join(', ')}: a CustomResourceDefinition is missing or too old`
  return [fail('crds', { summary, fix: 'apply the CustomResourceDefinitions of the installed version: deploy/crds' })]
}

function checkController({ cluster, controller }: Installation): Check {
  const fix = `kubectl -n ${namespaceOf(cluster)} describe pods -l component=controller, and read its log`
  if (podsOf('controller', cluster.pods).length === 0)
    return fail('controller', { summary: 'no controller runs, so no Service gets an address', fix })
  if (controller === undefined)
    return cluster.lateLease ? late(cluster.lateLease) : pass('controller', 'the controller runs')
  const summary = `the controller is not working, so addresses are neither assigned nor changed: ${formatReason(controller)}`
  return fail('controller', { summary, reason: controller.code, fix })
}

function late({ spec: { renewTime } = {} }: LeaseResource): Check {
  const summary = `the controller runs, but renews its Lease late: it should do so every 2 s, and last did at ${renewTime}`
  return warn('controller', { summary, fix: 'see whether its node or the API server is overloaded' })
}

/** A missing speaker is only a warning. Later phases check whether it affects the Service. */
function checkSpeakers({ cluster, members, answers }: Installation): Check[] {
  const speakers = podsOf('speaker', cluster.pods)
  const fix = `kubectl -n ${namespaceOf(cluster)} get pods -o wide, and read the logs of the speakers`
  const working = speakers.filter(pod => whyIdle(pod) === undefined && !members.absent.has(pod.spec?.nodeName ?? ''))
  if (working.length === 0) return [fail('speakers', { summary: 'no speaker runs, so nothing is announced', fix })]
  const dead = answers.silent.filter(({ isUnreachable }) => isUnreachable)
  if (answers.views.length === 0 && dead.length > 0 && dead.length === working.length)
    return [
      fail('speakers', {
        summary: `no speaker answers, so nothing is announced: ${dead[0]!.error}`,
        reason: 'speakerSilent',
        fix,
      }),
    ]
  const idle = [...members.absent].map(([node, reason]) =>
    warn('speakers', {
      node,
      summary: `the speaker on ${node} is not working: ${formatReason(reason)}`,
      reason: reason.code,
      fix,
    }),
  )
  const missing = expectedOn(cluster)
    .filter(node => !members.absent.has(node) && !speakers.some(({ spec }) => spec?.nodeName === node))
    .map(node => warn('speakers', { node, summary: `no speaker runs on ${node}, so it announces nothing`, fix }))
  const silent = answers.silent
    .filter(({ node }) => !members.absent.has(node))
    .map(({ node, error }) =>
      warn('speakers', {
        node,
        summary: `the speaker on ${node} cannot be asked: ${error}`,
        reason: 'speakerSilent',
        fix: 'read its log; docs/guide/troubleshooting.md has the RBAC for querying speakers',
      }),
    )
  const found = [...idle, ...missing, ...silent]
  return found.length > 0 ? found : [pass('speakers', `speakers run on ${working.length} nodes`)]
}

/** The controller serves the webhook, so its failure explains this one. */
function checkWebhook({ cluster: { webhookTrouble }, controller }: Installation): Check[] {
  if (webhookTrouble === undefined || controller !== undefined) return []
  const summary = `the configuration cannot be changed, because the API server cannot reach the webhook: ${webhookTrouble}`
  const fix = 'restart the controller, which renews caBundle and certificate; let the API server reach its port 9443'
  return [fail('webhook', { summary, fix })]
}

function checkVersions({ pods }: Cluster): Check[] {
  const images = new Map<string, string[]>()
  for (const { metadata, spec } of [...podsOf('controller', pods), ...podsOf('speaker', pods)])
    for (const { name, image } of spec?.containers ?? []) {
      if (image === undefined || !['controller', 'speaker'].includes(name ?? '')) continue
      const version = image.replace(/^.*\/[^:@]*/, '')
      images.set(version, [...(images.get(version) ?? []), metadata.name])
    }
  if (images.size < 2) return []
  const evidence = [...images].map(([version, names]) => `${version || 'no tag'}: ${names.join(', ')}`)
  return [warn('versions', { summary: 'controller and speakers are of different versions', evidence })]
}

/** Two installations that handle the same class both give the Service an address, and both announce it. */
function checkOthers({ cluster }: Installation): Check[] {
  const { otherInstallations = [] } = cluster
  if (otherInstallations.length === 0) return []
  const summary = `MetalLB is installed a second time, in namespace ${otherInstallations.join(', ')}, for the same Services`
  return [fail('other-installation', { summary, fix: 'remove one, or give each a --lb-class of its own' })]
}

export function namespaceOf({ pods }: Cluster): string {
  return pods?.[0]?.metadata.namespace ?? 'metallb-system'
}
