/** Whether controller and speakers run, and can be asked. */
import { formatReason } from '../../core/reason.ts'
import { groupBy } from '../../core/sets.ts'
import { counted } from '../../core/words.ts'
import { type Cluster, controllerTrouble, membersOf, podsOf, whyIdle } from '../explain/index.ts'
import { adviceAgainst } from './advice.ts'
import { type Finding, fail, orElse, pass, skipped, unknown, warn } from './check.ts'
import type { Gathered, PhaseChecks } from './facts.ts'
import { expectedOn } from './placement.ts'

export const installationChecks: PhaseChecks = {
  service: checkInstallation,

  node({ name, cluster, state }) {
    const reason = membersOf(cluster).absent.get(name)
    const fix = adviceAgainst('memberMissing')
    if (reason !== undefined)
      return fail('speaker', `its speaker is not working: ${formatReason(reason)}`, { reason: reason.code, fix })
    if (!hasSpeaker(cluster, name))
      return expectedOn(cluster).includes(name)
        ? fail('speaker', 'no speaker runs on it', { fix })
        : warn('speaker', 'no speaker runs on it, because nodeSelector or tolerations of the speakers exclude it', {
            fix,
          })
    if (state instanceof Error) return unknown('speaker', `its speaker cannot be asked: ${state.message}`)
    const waiting = state?.speaker.waiting
    if (waiting === undefined) return pass('speaker', 'its speaker runs')
    return fail('speaker', `its speaker announces nothing yet: ${waiting}`, { fix: adviceAgainst('speakerWaits') })
  },
}

/** Does not depend on a Service. */
export function checkInstallation(gathered: Gathered): Finding[] {
  const { cluster, isLive } = gathered
  if (cluster.pods === undefined && isLive) return [unknown('processes', 'the Pods of MetalLB cannot be read')]
  if (cluster.pods === undefined) return [skipped('processes', 'the files contain no Pods of MetalLB')]
  return [
    checkKinds(cluster),
    checkController(cluster),
    checkSpeakers(gathered),
    checkWebhook(cluster),
    checkVersions(cluster),
    checkOthers(cluster),
  ].flatMap(found => found ?? [])
}

/** Without these, controller and speakers wait and do nothing. */
const NEEDED = ['ipaddresspools', 'l2advertisements', 'bgpadvertisements', 'bgppeers', 'bfdprofiles', 'communities']

function checkKinds({ missing = [] }: Cluster): Finding | undefined {
  const lacking = NEEDED.filter(kind => missing.includes(kind))
  if (lacking.length === 0) return undefined
  const summary = `the API server does not know MetalLB's ${lacking.join(', ')}: a CustomResourceDefinition is missing or too old`
  return fail('crds', summary, { fix: 'apply the CustomResourceDefinitions of the installed version: deploy/crds' })
}

function checkController(cluster: Cluster): Finding {
  const fix = `kubectl -n ${namespaceOf(cluster)} describe pods -l component=controller, and read its log`
  if (podsOf('controller', cluster.pods).length === 0)
    return fail('controller', 'no controller runs, so no Service gets an address', { fix })
  const trouble = controllerTrouble(cluster)
  if (trouble !== undefined) {
    const summary = `the controller is not working, so addresses are neither assigned nor changed: ${formatReason(trouble)}`
    return fail('controller', summary, { reason: trouble.code, fix })
  }
  if (cluster.lateLease === undefined) return pass('controller', 'the controller runs')
  const summary = `the controller runs, but renews its Lease late: it should do so every 2 s, and last did at ${cluster.lateLease.spec?.renewTime}`
  return warn('controller', summary, { fix: 'see whether its node or the API server is overloaded' })
}

/** A missing speaker is only a warning. Later phases check whether it affects the Service. */
function checkSpeakers({ cluster, answers: { views, silent } }: Gathered): Finding | Finding[] {
  const { absent } = membersOf(cluster)
  const fix = `kubectl -n ${namespaceOf(cluster)} get pods -o wide, and read the logs of the speakers`
  const working = podsOf('speaker', cluster.pods).filter(pod => !whyIdle(pod) && !absent.has(pod.spec?.nodeName ?? ''))
  if (working.length === 0) return fail('speakers', 'no speaker runs, so nothing is announced', { fix })
  const dead = silent.filter(({ isUnreachable }) => isUnreachable)
  if (views.length === 0 && dead.length === working.length)
    return fail('speakers', `no speaker answers, so nothing is announced: ${dead[0]!.error}`, {
      reason: 'speakerSilent',
      fix,
    })
  const found = [
    ...[...absent].map(([node, reason]) =>
      warn('speakers', `the speaker on ${node} is not working: ${formatReason(reason)}`, {
        node,
        reason: reason.code,
        fix,
      }),
    ),
    ...expectedOn(cluster)
      .filter(node => !absent.has(node) && !hasSpeaker(cluster, node))
      .map(node => warn('speakers', `no speaker runs on ${node}, so it announces nothing`, { node, fix })),
    ...silent
      .filter(({ node }) => !absent.has(node))
      .map(({ node, error }) =>
        warn('speakers', `the speaker on ${node} cannot be asked: ${error}`, {
          node,
          reason: 'speakerSilent',
          fix: 'read its log; docs/guide/troubleshooting.md has the RBAC for querying speakers',
        }),
      ),
  ]
  return orElse(found, pass('speakers', `speakers run on ${counted(working.length, 'node')}`))
}

function hasSpeaker({ pods }: Cluster, node: string): boolean {
  return podsOf('speaker', pods).some(({ spec }) => spec?.nodeName === node)
}

/** The controller serves the webhook, so its failure explains this one. */
function checkWebhook(cluster: Cluster): Finding | undefined {
  if (cluster.webhookTrouble === undefined || controllerTrouble(cluster) !== undefined) return undefined
  const summary = `the configuration cannot be changed, because the API server cannot reach the webhook: ${cluster.webhookTrouble}`
  const fix = 'restart the controller, which renews caBundle and certificate; let the API server reach its port 9443'
  return fail('webhook', summary, { fix })
}

function checkVersions({ pods }: Cluster): Finding | undefined {
  const running = [...podsOf('controller', pods), ...podsOf('speaker', pods)].flatMap(({ metadata, spec }) =>
    (spec?.containers ?? []).flatMap(({ name, image }) =>
      image && (name === 'controller' || name === 'speaker') ? { pod: metadata.name, image } : [],
    ),
  )
  const versions = groupBy(running, ({ image }) => image.replace(/^(.*\/)?[^:@]*/, '') || 'no tag')
  if (versions.size < 2) return undefined
  const evidence = [...versions].map(([version, group]) => `${version}: ${group.map(({ pod }) => pod).join(', ')}`)
  return warn('versions', 'controller and speakers are of different versions', { evidence })
}

/** Two installations that handle the same class both give the Service an address, and both announce it. */
function checkOthers({ otherInstallations = [] }: Cluster): Finding | undefined {
  if (otherInstallations.length === 0) return undefined
  const summary = `MetalLB is installed a second time, in namespace ${otherInstallations.join(', ')}, for the same Services`
  return fail('other-installation', summary, { fix: 'remove one, or give each a --lb-class of its own' })
}

function namespaceOf({ pods }: Cluster): string {
  return pods?.[0]?.metadata.namespace ?? 'metallb-system'
}
