/** Helpers for tests in a lab: skip conditions, and clients that send requests to Services. */
import { type ServiceResource, services } from '../../../src/api/index.ts'
import { DEMO_MANIFEST, type Host, type Lab, nodeCommand, Probe, waitFor } from '../../../src/lab/index.ts'
import { whyNoRoot, whyNotInstalled } from '../skip.ts'
import { kubectl } from './commands.ts'

const TOOLS = ['ip', 'nft', 'nsenter', 'setpriv', 'unshare', 'arping', 'tcpdump', 'kubectl', 'curl']

/** The reason to skip tests that need a lab, or undefined. */
export function whyNoLab(): string | undefined {
  return whyNoRoot() ?? whyNotInstalled(...TOOLS)
}

/** Applies the manifest of the demo. Returns the address of its Service and the node that announces it. */
export async function serveDemo(lab: Lab): Promise<{ address: string; owner: string }> {
  await lab.apply(DEMO_MANIFEST)
  const address = await addressOf(lab)
  return { address, owner: await waitForOwner(lab, address) }
}

export function ipsOf({ status }: ServiceResource): string[] {
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])
}

/** Waits until the Service has this many addresses, or more. */
export function addressesOf(lab: Lab, name: string, count = 1): Promise<string[]> {
  return waitFor(async () => {
    const addresses = ipsOf(await lab.kube.get(services, { namespace: 'default', name }))
    return addresses.length >= count && addresses
  }, `an address of ${name}`)
}

/** Waits for the first address of the Service, by default that of the demo. */
export async function addressOf(lab: Lab, name = 'web'): Promise<string> {
  return (await addressesOf(lab, name))[0]!
}

export function waitForOwner(lab: Lab, address: string): Promise<string> {
  return waitFor(() => lab.owner(address), `a node to answer for ${address}`)
}

/** Waits until another node than this one answers for the address, and returns its name. */
export function waitForSuccessor(lab: Lab, address: string, former: string, timeoutMs?: number): Promise<string> {
  const other = async () => {
    const found = await lab.owner(address)
    return found !== former && found
  }
  return waitFor(other, `another node than ${former} to answer for ${address}`, timeoutMs)
}

/** The response of a back end. */
interface Answer {
  readonly pod: string
  readonly node: string
  readonly client: string
}

function parseAnswer(body: string): Answer {
  return Object.fromEntries(body.split(' ').map(pair => pair.split('='))) as Answer
}

/** Sends requests over new connections until there are `count` responses. */
export async function answers(host: Host, url: string, count: number): Promise<Answer[]> {
  const probe = new Probe(host, url, 5, 1000)
  try {
    await waitFor(() => probe.responsesSince(0).length >= count, `${count} responses from ${url} at ${host.name}`)
    return probe.responsesSince(0).map(({ body }) => parseAnswer(body))
  } finally {
    await probe.stop()
  }
}

/** True if a request succeeds. Failed requests are repeated for `retryMs`. */
export async function isAnswered(host: Host, url: string, retryMs = 0): Promise<boolean> {
  const { code } = await host.exec(nodeCommand('fetch', [url, String(retryMs)]))
  return code === 0
}

/** The MAC addresses that reply to one ARP request within 0.3 s. */
export async function arp(host: Host, address: string): Promise<string[]> {
  const { stdout } = await host.exec(['arping', '-c', '1', '-w', '0.3', '-i', 'eth0', address])
  return [...stdout.matchAll(/from ([0-9a-f:]{17})/g)].map(([, mac]) => mac!)
}

/** True if exactly one machine replies to an ARP request of the host, and it is one of these. */
export async function isAnsweredAlone(host: Host, address: string, ...machines: Host[]): Promise<boolean> {
  return machines.map(({ mac }) => mac).includes((await arp(host, address)).join())
}

/** True if the host's neighbor table has the machine's MAC for the address. */
export async function sendsTo(host: Host, address: string, { mac }: Host): Promise<boolean> {
  return (await host.exec(['ip', 'neigh', 'show', address])).stdout.includes(mac)
}

export async function podsReady(lab: Lab, names: readonly string[]): Promise<void> {
  await kubectl(lab, 'wait', '--for=condition=Ready', '--timeout=100s', ...names.map(name => `pod/${name}`))
}
