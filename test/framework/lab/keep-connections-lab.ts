/** Nodes that keep connections, without speakers: the router's routes move the addresses. node4 has the Pod. */

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TestContext } from 'node:test'
import { services } from '../../../src/api/index.ts'
import { type Host, type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { buildRelease, type Release } from '../kubernetes/setup/releases.ts'
import { clientBehindRouter, OpenConnections } from '../traffic/connections/index.ts'
import { urlOf } from '../traffic/url.ts'
import { podYaml, serviceYaml } from '../workloads/index.ts'
import { sh } from './commands.ts'

export const ADDRESSES = ['203.0.113.1', '2001:db8:113::1'] as const
export const COUNT = 10
export const TABLE = 'metallb-keep-connections'

const OBJECTS = serviceYaml('web', 'web', 'ipFamilyPolicy: RequireDualStack') + podYaml('web', 'web', 'node4')

export async function allAre(state: 'alive' | 'broken', ...all: OpenConnections[]): Promise<void> {
  const wanted = { alive: 0, broken: 0, hung: 0, [state]: COUNT }
  for (const open of all) assert.deepEqual(await open.count(40_000), wanted)
}

export class KeepingLab {
  readonly lab: Lab
  readonly client: Host

  /** The option is still off. */
  static async start(name: string, nodes = 4): Promise<KeepingLab> {
    const lab = await startLab({ name, nodes, metallb: false })
    await lab.apply(OBJECTS)
    const body = { status: { loadBalancer: { ingress: ADDRESSES.map(ip => ({ ip })) } } }
    await lab.kube.patch(services, { namespace: 'default', name: 'web' }, { type: 'merge', body }, 'status')
    return new KeepingLab(lab, await clientBehindRouter(lab.plan))
  }

  private constructor(lab: Lab, client: Host) {
    this.lab = lab
    this.client = client
  }

  sh(machine: string, script: string): Promise<string> {
    return sh({ netns: this.lab.netns(machine) }, script)
  }

  async routeTo(node: number): Promise<void> {
    const { address, address6 } = this.lab.plan.nodes[node - 1]!
    await this.sh(
      'router',
      `ip route replace ${ADDRESSES[0]} via ${address}; ip route replace ${ADDRESSES[1]} via ${address6}`,
    )
  }

  /** Moves the addresses to the node, and waits for a page from each. */
  async fetchThrough(node: number): Promise<void> {
    await this.routeTo(node)
    for (const url of ADDRESSES.map(urlOf))
      await waitFor(async () => (await this.client.exec(['curl', '-gm1', '--noproxy', '*', url])).code === 0, url)
  }

  async openThrough(t: TestContext, node: number, firstPort?: number): Promise<OpenConnections> {
    await this.fetchThrough(node)
    const open = await OpenConnections.open(this.client, ADDRESSES, COUNT, firstPort)
    t.after(() => open.close())
    return open
  }

  /** Waits until a map of one node names the other in both families, or is empty. */
  async hasHop(from: number, map: 'first_hop' | 'next_hop', to: number | undefined): Promise<void> {
    const wanted = to === undefined ? '' : `192.168.10.${10 + to},fe80::ff:fe00:${10 + to}`
    await waitFor(async () => {
      const maps = await this.sh(
        `node${from}`,
        `for f in ip ip6; do nft list map $f ${TABLE} ${map}_by_name || :; done`,
      )
      return [...maps.matchAll(/"eth0" \. \S+ : ([\w.:]+)/g)].map(([, hop]) => hop).join() === wanted
    }, `${map} of node${from} to be [${wanted}]`)
  }

  async endProcess(node: number, signal: NodeJS.Signals): Promise<void> {
    const pid = () => this.lab.pid(`return-path-node${node}`)
    process.kill(pid()!, signal)
    await waitFor(() => pid() === undefined, 'the process to end')
  }

  /** Replaces the node's agent with that of an earlier release. Returns a function that gives its log. */
  async runRelease(t: TestContext, node: number, release: Release): Promise<() => string> {
    const program = join((await buildRelease(release))!, release.bundle)
    const words = readFileSync(`/proc/${this.lab.pid(`return-path-node${node}`)}/cmdline`, 'utf8').split('\0')
    await this.endProcess(node, 'SIGTERM')
    const flags = words.slice(words.indexOf('return-path'), -1)
    const earlier = this.lab.node(node).start([process.execPath, program, ...flags])
    t.after(() => earlier.kill('SIGKILL'))
    let log = ''
    earlier.stdout!.on('data', text => (log += text))
    await waitFor(() => log.includes(`starting version ${release.version}`), `the agent of ${release.version}`)
    return () => log
  }

  async reports(node: number, reason: string): Promise<void> {
    await waitFor(() => this.lab.logs(`return-path-node${node}`).includes(`"reason":"${reason}"`), reason)
  }
}
