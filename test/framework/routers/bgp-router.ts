/** Configurations of FRR and BIRD for the lab's router, with BGP and BFD to each node as in docs/guide/bgp.md. */
import { readFileSync } from 'node:fs'
import { type Lab, must } from '../../../src/lab/index.ts'
import { sysctl } from '../lab/commands.ts'
import { podsReady } from '../lab/harness.ts'
import { whyNotInstalled } from '../skip.ts'
import { serviceYaml, webPodsYaml } from '../workloads/index.ts'
import { buildBirdConfig } from './bird-config.ts'
import { BGPD } from './frr.ts'

/** The first YAML example of the guide, with this BFD interval. */
export function bgpGuide(bfdMs: number): string {
  const example = readFileSync('docs/guide/bgp.md', 'utf8').match(/```yaml\n([\s\S]*?)```/)?.[1] ?? ''
  return `${example.replaceAll(/Interval: 50\b/g, `Interval: ${bfdMs}`)}---`
}

/** A long interval, so that a busy machine does not end BFD sessions. */
export const BFD_MS = 700
export const BGP_GUIDE = bgpGuide(BFD_MS)

/** The reason to skip tests with FRR, or undefined. */
export function whyNoFrr(): string | undefined {
  return whyNotInstalled(BGPD)
}

/** Makes the router choose paths by flow and send no ICMP redirects. */
export async function prepareRouter({ router }: Pick<Lab, 'router'>): Promise<void> {
  const noRedirects = ['net.ipv4.conf.all.send_redirects=0', 'net.ipv4.conf.eth0.send_redirects=0']
  await sysctl(router, 'net.ipv4.fib_multipath_hash_policy=1', ...noRedirects)
}

/** The link-local IPv6 address of an interface. */
export async function linkLocalOn({ netns }: { readonly netns: string }, name: string): Promise<string> {
  return (await must(['ip', '-n', netns, '-6', 'address', 'show', name, 'scope', 'link'])).match(/fe80:[^/]+/)![0]
}

export function frrConfig(lab: Pick<Lab, 'plan'>): string {
  const neighbors = lab.plan.nodes.map(
    ({ address }) => ` neighbor ${address} remote-as 64512
 neighbor ${address} passive
 neighbor ${address} password secret
 neighbor ${address} bfd
 neighbor ${address} bfd profile fast`,
  )
  return `router bgp 64513
 bgp router-id 192.168.10.1
 no bgp ebgp-requires-policy
 bgp bestpath as-path multipath-relax
${neighbors.join('\n')}
 address-family ipv4 unicast
  maximum-paths 16
 exit-address-family
`
}

export function birdConfig({ plan }: Pick<Lab, 'plan'>, { bfd = true, intervalMs = 50, multiplier = 3 } = {}): string {
  return buildBirdConfig({
    routerId: plan.router.address,
    forwards: ['ipv4'],
    bfd: { intervalMs, multiplier },
    sessions: plan.nodes.map(({ name, address }) => ({
      name,
      local: `${plan.router.address} as 64513`,
      neighbor: `${address} as 64512`,
      password: 'secret',
      bfd,
    })),
  })
}

/** Applies the configuration and a Service `web` with one Pod per node, and waits until the Pods are ready. */
export async function serveWeb(lab: Lab, configuration: string, names: readonly string[]): Promise<void> {
  await lab.apply(configuration + webPodsYaml(names) + serviceYaml('web', 'web'))
  await podsReady(lab, names)
}
