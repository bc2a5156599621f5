/** A lab whose router runs radvd, with Services from a pool that follows its prefix. */
import assert from 'node:assert/strict'
import { events, ipAddressPools, services } from '../../../src/api/index.ts'
import { type Lab, ownerOf, run, startLab, waitFor } from '../../../src/lab/index.ts'
import { type Advertised, UNIQUE_LOCAL } from '../../../src/testing/controller/link-prefix.ts'
import { eventually } from '../../framework/eventually.ts'
import { podsReady, whyNoLab } from '../../framework/lab/harness.ts'
import { RADVD } from '../../framework/programs.ts'
import { Radvd } from '../../framework/routers/radvd.ts'
import { whyNotInstalled } from '../../framework/skip.ts'
import { followingPoolYaml, ignoreAdvertisements, prefixOf, renumbered } from '../../framework/traffic/prefix-load.ts'
import { podYaml, serviceYaml } from '../../framework/workloads/index.ts'

export const skip = whyNoLab() ?? whyNotInstalled(RADVD) ?? false

export class PrefixScene {
  readonly lab: Lab
  readonly radvd: Radvd
  /** The IPv6 address of each Service with the first prefix. */
  #first: readonly string[] = []

  /** The router advertises `prefixOf(1)`. The last Service is dual-stack. */
  static async start(name: string, count: number): Promise<PrefixScene> {
    const scene = new PrefixScene(await startLab({ name, notReadyAfterMs: 1000 }))
    await scene.#populate(count).catch(async error => {
      await scene.close()
      throw error
    })
    return scene
  }

  private constructor(lab: Lab) {
    this.lab = lab
    this.radvd = new Radvd(lab.router, lab.dir)
  }

  async #populate(count: number): Promise<void> {
    const { lab } = this
    await ignoreAdvertisements(lab.client)
    await this.advertise(prefixOf(1))
    const yamls = Array.from({ length: count }, (_, index) => {
      const families = index === count - 1 ? 'ipFamilyPolicy: RequireDualStack' : 'ipFamilies: [IPv6]'
      return serviceYaml(`web-${100 + index}`, 'web', families)
    })
    await lab.apply(followingPoolYaml('10m') + podYaml('web', 'web', 'node1') + yamls.join(''))
    await podsReady(lab, ['web'])
    await eventually(async () => {
      this.#first = (await this.#shown()).flat()
      assert.equal(this.#first.length, count)
    })
    await this.allAnswer(1)
  }

  async close(): Promise<void> {
    await this.radvd.stop()
    await this.lab.close()
  }

  /** There is always a unique local prefix too. */
  advertise(...prefixes: Advertised[]): Promise<void> {
    return this.radvd.advertise([UNIQUE_LOCAL, ...prefixes])
  }

  addresses(net: number): string[] {
    return this.#first.map(address => renumbered(address, net))
  }

  /** Waits until each Service has its host part with exactly these prefixes. */
  servicesHave(...nets: number[]): Promise<void> {
    const wanted = this.#first.map(address => nets.map(net => renumbered(address, net)))
    return eventually(async () => assert.deepEqual(await this.#shown(), wanted))
  }

  async allAnswer(net: number): Promise<void> {
    const urls = this.addresses(net).map(address => `http://[${address}]/`)
    await eventually(async () => {
      const { stdout } = await this.lab.client.exec(['curl', '-sgf', '--parallel', '--max-time', '5', ...urls])
      assert.equal(stdout.match(/^pod=web /gm)?.length, urls.length)
    })
  }

  /** Waits until a node answers for each address. */
  owners(net: number): Promise<string[]> {
    const owner = (address: string) => waitFor(() => this.#ownerOf(address), `an owner of ${address}`, 60_000)
    return Promise.all(this.addresses(net).map(owner))
  }

  noneAnswers(net: number): Promise<void> {
    return eventually(async () => {
      const owners = await Promise.all(this.addresses(net).map(address => this.#ownerOf(address)))
      assert.deepEqual(owners.filter(Boolean), [])
    })
  }

  /** The router asks, because the client has no route to the prefix but through it. */
  #ownerOf(address: string): Promise<string | undefined> {
    return ownerOf(address, this.lab.router, this.lab.plan.nodes)
  }

  async keepOld(duration: string): Promise<void> {
    const metadata = { annotations: { 'metallb.io/keep-old-prefix': duration } }
    const pool = { namespace: 'metallb-system', name: 'lan' }
    await this.lab.kube.patch(ipAddressPools, pool, { type: 'merge', body: { metadata } })
  }

  /** Ends the old prefixes now. */
  async keepOnly(net: number): Promise<void> {
    await this.keepOld('0s')
    await this.servicesHave(net)
    await this.keepOld('10m')
  }

  /** The messages of the pool's events. */
  async events(reason: string): Promise<string[]> {
    const all = await this.lab.kube.list(events, { namespace: 'metallb-system' })
    return all.flatMap(event => (event.reason === reason ? event.message! : []))
  }

  async metallbctl(...args: string[]): Promise<string> {
    const command = [process.execPath, 'bin/metallbctl.js', ...args]
    const { stdout, stderr } = await run(command, { env: { KUBECONFIG: this.lab.kubeconfig } })
    return stdout + stderr
  }

  /** The IPv6 addresses of each Service. */
  async #shown(): Promise<string[][]> {
    const all = await this.lab.kube.list(services, { namespace: 'default' })
    const ours = all.filter(({ spec }) => spec?.type === 'LoadBalancer')
    ours.sort((a, b) => a.metadata.name.localeCompare(b.metadata.name))
    return ours.map(({ status }) =>
      (status?.loadBalancer?.ingress ?? []).flatMap(({ ip = '' }) => (ip.includes(':') ? ip : [])),
    )
  }
}
