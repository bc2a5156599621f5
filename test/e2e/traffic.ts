/** Services with an address on every node of a lab, and a client that shows whether a change disturbs them. */
import assert from 'node:assert/strict'
import { services } from '../../src/api/kubernetes/index.ts'
import { BACK_ENDS, DEMO_MANIFEST, type Lab, Probe, waitFor } from '../../src/lab/index.ts'
import { arp, isAnswered, podsReady, serviceYaml } from './harness.ts'

/** With so many, each of three nodes has an address. */
const SERVICES = ['web', 'web-2', 'web-3', 'web-4', 'web-5', 'web-6']
const MANIFEST = [DEMO_MANIFEST, '---', ...SERVICES.slice(1).map(name => serviceYaml(name, 'web'))].join('')

export class Traffic {
  /** The node of each address at the start. */
  readonly owners = new Map<string, string>()
  readonly #lab: Lab
  /** The address of each Service at the start. */
  readonly addresses: ReadonlyMap<string, string>

  /** Creates pool, Services and back ends, and waits until every address responds. */
  static async start(lab: Lab): Promise<Traffic> {
    await lab.apply(MANIFEST)
    await podsReady(lab, BACK_ENDS)
    await waitFor(async () => (await addressesIn(lab)).size === SERVICES.length, 'an address for each Service')
    const traffic = new Traffic(lab, await addressesIn(lab))
    for (const address of traffic.addresses.values()) {
      assert.ok(await isAnswered(lab.client, `http://${address}/`, 60_000), `${address} responds`)
      traffic.owners.set(address, await waitFor(() => lab.owner(address), `an owner of ${address}`))
    }
    assert.equal(new Set(traffic.owners.values()).size, lab.plan.nodes.length, 'each node has an address')
    return traffic
  }

  private constructor(lab: Lab, addresses: ReadonlyMap<string, string>) {
    this.#lab = lab
    this.addresses = addresses
  }

  /** Waits until one node alone answers for each address, and it is the one that did at the start. */
  async ownersAreTheSame(): Promise<void> {
    const waits = [...this.owners].map(([address, owner]) => {
      const isAlone = async () => (await arp(this.#lab.router, address)).join() === this.#lab.node(owner).mac
      return waitFor(isAlone, `${owner} alone to answer for ${address}`)
    })
    await Promise.all(waits)
  }

  /** Sends 50 requests a second to one address of each node. Rejects if the change fails one of them, or moves an address. */
  async isUndisturbedBy(change: () => Promise<void>): Promise<void> {
    const asked = new Map([...this.owners].map(([address, owner]) => [owner, address]))
    // Back ends on a busy machine answer late.
    const probes = [...asked.values()].map(address => new Probe(this.#lab.client, `http://${address}/`, 20, 15_000))
    const flowing = async () => {
      const since = Date.now()
      for (const probe of probes)
        await waitFor(() => probe.responsesSince(since).length >= 50, 'every address to answer 50 requests')
    }
    try {
      await flowing()
      await change()
      await this.ownersAreTheSame()
      await flowing()
    } finally {
      await Promise.all(probes.map(probe => probe.stop()))
    }
    assert.deepEqual(
      probes.flatMap(({ attempts }) => attempts.filter(({ error }) => error !== undefined)),
      [],
    )
    assert.deepEqual(await addressesIn(this.#lab), this.addresses)
  }
}

async function addressesIn(lab: Lab): Promise<Map<string, string>> {
  const items = await lab.kube.list(services, { namespace: 'default' })
  return new Map(
    items.flatMap(({ metadata: { name }, status }) => {
      const ip = status?.loadBalancer?.ingress?.[0]?.ip
      return ip === undefined ? [] : [[name, ip]]
    }),
  )
}
