/** Checks of our daemons, in Pods of upstream's or of ours. */
import assert from 'node:assert/strict'
import { eventually } from '../../../framework/eventually.ts'
import { kubectl, metallbctl, mustRunMetallbctl, node, shell } from '../../../framework/kubernetes/cluster.ts'
import type { Upstream } from './upstream.ts'

interface Pod {
  readonly metadata: { readonly name: string }
  readonly spec: { readonly containers: readonly { name: string; image: string }[]; readonly nodeName: string }
  readonly status: { readonly podIP: string; readonly containerStatuses: { name: string; restartCount: number }[] }
}

/** By container: the port on which upstream serves plain HTTP before 0.16, and a sample that it has there. */
const PLAIN_METRICS: Readonly<Record<string, { port: number; sample: RegExp }>> = {
  controller: { port: 7472, sample: /^metallb_allocator_addresses_in_use_total\{pool="lan"\} 3$/m },
  speaker: { port: 7472, sample: /^metallb_speaker_announced\{.*protocol="bgp".*\} 1$/m },
  'frr-metrics': { port: 7473, sample: /^metallb_bgp_session_up\{peer="192\.168\.10\.1\b.*\} 1$/m },
}
/** Those ports, and the ports of metrics and probes since 0.16. */
const PORTS = [7472, 7473, 9120, 9121, 17472]

const daemonOf = ({ spec }: Pod) => spec.containers.find(({ name }) => name === 'speaker' || name === 'controller')

/** The Pods of the controller and of the speakers. frr-k8s has a container `controller` too. */
async function daemonPods(upstream: Upstream): Promise<Pod[]> {
  const { items }: { items: Pod[] } = JSON.parse(await upstream.kubectl('get', 'pods', '--output=json'))
  const pods = items.filter(pod => daemonOf(pod) && !pod.metadata.name.includes('frr-k8s'))
  assert.deepEqual(new Set(pods.map(pod => daemonOf(pod)!.name)), new Set(['controller', 'speaker']))
  return pods
}

/** Every daemon has our image, and no container of its Pod has failed by itself. */
export async function runsOurs(upstream: Upstream, registry = 'metallb.invalid'): Promise<void> {
  for (const pod of await daemonPods(upstream)) {
    assert.ok(daemonOf(pod)!.image.startsWith(`${registry}/`), daemonOf(pod)!.image)
    for (const { name, restartCount } of pod.status.containerStatuses) {
      if (restartCount === 0) continue
      const log = await upstream.kubectl('logs', pod.metadata.name, `--container=${name}`, '--previous', '--tail=20')
      // Upstream's chart has no grace period, so a new Pod can start while the old one's program still has its ports.
      if (upstream.row.source === 'chart' && restartCount === 1 && log.includes('EADDRINUSE')) continue
      assert.fail(`${name} of ${pod.metadata.name} was restarted after:\n${log}`)
    }
  }
}

export function hasGoodStatus({ namespace }: Upstream): Promise<void> {
  return eventually(() => mustRunMetallbctl('status', `--namespace=${namespace}`))
}

/** Upstream's Roles may not let a speaker check who queries it. `status` then prints the command that grants this. */
export async function hasGoodStatusAfterGrant({ namespace }: Upstream): Promise<void> {
  const kinds = await kubectl('get', 'crds', '--output=name')
  // Speakers publish their certificates in a kind that upstream has since 0.15.3.
  const flags = kinds.includes('configurationstates') ? [] : ['--insecure-skip-speaker-tls-verify']
  const status = () => metallbctl('status', `--namespace=${namespace}`, ...flags)
  const command = /kubectl create clusterrolebinding (\S+) --clusterrole=\S+ --serviceaccount=[\w:-]+/
  const [grant, name] = command.exec((await status()).stdout.replace(/\s+/g, ' ')) ?? []
  if (grant) await shell(grant)

  await eventually(async () => {
    const { code, stdout } = await status()
    if (kinds.includes('servicebgpstatuses')) return assert.equal(code, 0, stdout)
    // 0.14 lacks the kind that says which nodes announce a Service by BGP, so only that is not known.
    const remarks = /^\? Services +3\/4 announced, 1 not known\n\? Without the .*ServiceBGPStatuses.*$/
    assert.match(stdout.match(/^[?✗] .*/gm)?.join('\n') ?? '', remarks, stdout)
  })
  if (grant) await kubectl('delete', `clusterrolebinding/${name}`)
}

/** Without TLS and without a token, as the Prometheus of a user of 0.14 or 0.15 asks. */
async function scrape({ spec, status }: Pod, port: number): Promise<string> {
  const url = `http://${status.podIP}:${port}/metrics`
  return (await node(spec.nodeName).exec(['curl', '--silent', '--max-time', '10', url])).stdout
}

export async function servesPlainMetrics(upstream: Upstream): Promise<void> {
  for (const pod of await daemonPods(upstream))
    for (const { name } of pod.spec.containers) {
      const metrics = PLAIN_METRICS[name]
      if (metrics) await eventually(async () => assert.match(await scrape(pod, metrics.port), metrics.sample))
    }
}

export async function servesNoPlainMetrics(upstream: Upstream): Promise<void> {
  for (const pod of await daemonPods(upstream))
    for (const port of PORTS) assert.doesNotMatch(await scrape(pod, port), /metallb_/, `${pod.metadata.name}:${port}`)
}
