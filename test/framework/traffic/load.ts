/** Services with an address on every node, and a client that shows whether a change disturbs them. */
import assert from 'node:assert/strict'
import { Probe } from '../../../src/lab/index.ts'
import { addressesOf, client, configure, kubectl, node, owner, plan, reach, router } from '../kubernetes/cluster.ts'
import { isAnsweredAlone } from '../lab/harness.ts'
import { until } from '../until.ts'
import { LAYER_2, SERVICES, serviceYaml, webServers } from '../workloads/index.ts'

const MANIFEST = [LAYER_2, webServers('web'), ...SERVICES.map(name => serviceYaml(name, 'web'))].join('')

const addresses = async () => (await Promise.all(SERVICES.map(addressesOf))).flat()

export class Load {
  /** The address of each Service at the start. */
  readonly addresses: readonly string[]
  /** The node of each address at the start. */
  readonly owners = new Map<string, string>()

  /** Creates pool, Services and web servers, and waits until every address responds. */
  static async start(): Promise<Load> {
    await configure(MANIFEST)
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/web')
    const load = new Load(await addresses())
    for (const address of load.addresses) {
      await reach(address)
      load.owners.set(address, await until(() => owner(address), `an owner of ${address}`))
    }
    assert.equal(new Set(load.owners.values()).size, plan.nodes.length, 'each node has an address')
    return load
  }

  private constructor(addresses: readonly string[]) {
    this.addresses = addresses
  }

  addressOn(name: string): string {
    return this.addresses.find(address => this.owners.get(address) === name)!
  }

  /** Waits until one node alone answers for each address, and it is the one that did at the start. */
  async ownersAreTheSame(): Promise<void> {
    await Promise.all([...this.owners].map(([address, name]) => answersAlone(name, address)))
  }

  /** Sends 25 requests a second to one address of each node. Rejects if the change fails one, or moves an address. */
  async isUndisturbedBy(change: () => Promise<void>): Promise<void> {
    // Web servers on a busy machine answer late.
    const probes = plan.nodes.map(({ name }) => new Probe(client, `http://${this.addressOn(name)}/static`, 40, 15_000))
    const flowing = async () => {
      const since = Date.now()
      await until(() => probes.every(probe => probe.responsesSince(since).length >= 25), 'every address to answer')
    }
    try {
      await flowing()
      await change()
      await this.ownersAreTheSame()
      await flowing()
    } finally {
      await Promise.all(probes.map(probe => probe.stop()))
    }
    const failed = probes.flatMap(({ attempts }) => attempts.filter(({ error }) => error !== undefined))
    assert.deepEqual(failed, [])
    assert.deepEqual(await addresses(), this.addresses)
  }
}

export async function answersAlone(name: string, address: string): Promise<void> {
  await until(() => isAnsweredAlone(router, address, node(name)), `${name} alone to answer for ${address}`)
}

/** Waits until another node than this one answers for the address, and returns its name. */
export function successorOf(name: string, address: string): Promise<string> {
  const other = async () => {
    const found = await owner(address)
    return found !== name && found
  }
  return until(other, `another node than ${name} to answer for ${address}`)
}
