/** An administrator's commands on a release. After each one, all Services must have their addresses and answer. */
import assert from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'
import { ipAddressPools, l2Advertisements } from '../../../src/api/index.ts'
import { imageArgs } from '../../../src/install/images.ts'
import { type Output, run } from '../../../src/lab/index.ts'
import { contentTag } from '../../../tools/deploy/images.ts'
import { CHART } from '../../framework/deploy/helm.ts'
import {
  addressesOf,
  apply,
  configure,
  kube,
  kubectl,
  NAMESPACE as namespace,
  owner,
  reach,
  shell,
  whenWebhookAnswers,
} from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'
import { layer2Yaml, serviceYaml } from '../../framework/workloads/index.ts'
import { pickerOf } from '../api-server/seeded-files.ts'
import { deploy, releaseValues } from '../install/deploy-command.ts'
import { withJobLog } from './job-log.ts'

const LOSS = /Service default\/web would lose its address.*acceptLoss=/s
/** These get their addresses automatically. All other Services request theirs. */
const AUTOMATIC = ['web', 'photos', 'chat']
const CONSENT = /--set (acceptLoss=[\w-]+)/

const FEW_PODS = '--set=highAvailability=false,frrk8s.enabled=false,controller.replicas=1'

/** With the images as `npm run deploy` names them. */
export function baseArgs(tag = contentTag()): string[] {
  return [FEW_PODS, ...imageArgs({ registry: undefined, tag })]
}

export class Administrator {
  readonly pick: ReturnType<typeof pickerOf>
  /** The address of each Service. */
  readonly #expected = new Map<string, string>()
  /** The ranges that the administrator last asked for in the pool `default`. */
  #wish: readonly string[] = []
  #lastHost = 199
  #conflictFlags: string[] = []

  constructor(seed: number) {
    this.pick = pickerOf(seed)
  }

  async install(chart: string, args: readonly string[]): Promise<void> {
    const address = this.#unusedAddress()
    await this.#succeeds(this.#helm('install', chart, '--create-namespace', ...args, this.#wishFor([`${address}/32`])))
    await this.#addService('web', address)
  }

  async widenByHandAndRerun(): Promise<void> {
    const address = this.#unusedAddress()
    this.#wish = [...(await defaultRanges()), `${address}/32`]
    const body = { spec: { addresses: this.#wish } }
    await whenWebhookAnswers(() => kube.patch(ipAddressPools, { namespace, name: 'default' }, { type: 'merge', body }))
    await this.#addService(`widened-${this.#lastHost}`, address)
    assert.match(await this.#succeeds(this.#upgrade()), /IPAddressPool default is left as it is/)
  }

  /** The second try must not count as a run with unchanged entries. */
  async mistypeRangeTwice(): Promise<void> {
    const typo = this.#wishFor([`${this.#unusedAddress()}/32`])
    await this.#isRefused(this.#helmUpgrade(typo), LOSS)
    await this.#isRefused(this.#upgrade(typo), LOSS)
  }

  async addRange(count = 1): Promise<void> {
    const ranges = [...(await defaultRanges()), ...this.#unusedRanges(count)]
    await this.#succeeds(this.#upgrade(this.#wishFor(ranges)))
    assert.deepEqual(await defaultRanges(), ranges)
  }

  async renumberWithConsent(count = 1): Promise<void> {
    const range = this.#wishFor(this.#unusedRanges(count))
    await this.#consentTo(await this.#isRefused(this.#upgrade(range), LOSS), range)
  }

  /**
   * A deleted Service has left a gap in the pool, and still each Service gets its own address back. The way back starts
   * with a rollback, and the administrator may miss its warning and type the old range again.
   */
  async renumberAndRegret(): Promise<void> {
    await this.addRange(3)
    for (const name of ['gone', 'photos', 'chat']) {
      await apply(serviceYaml(name, 'web'))
      this.#expected.set(name, (await addressesOf(name))[0]!)
    }
    await this.#removeService('gone')
    const addresses = () => AUTOMATIC.map(name => this.#expected.get(name))
    const first = addresses()

    const revision = (await goodRevisions()).at(-1)!
    await this.renumberWithConsent(AUTOMATIC.length)
    const warning = await this.#rollBackTo(revision)
    assert.match(warning, LOSS)
    if (this.pick(true, false)) await this.#consentTo(warning)
    else await this.getLastWish()
    assert.deepEqual(addresses(), first)
    for (const name of ['photos', 'chat']) await this.#removeService(name)
  }

  /** The first try has a wrong range. With Helm it leaves a failed release, which the second try upgrades. */
  async uninstallAndReinstall(): Promise<void> {
    this.#conflictFlags = []
    const { code, stderr } = await this.#helm('uninstall', '--wait')
    assert.equal(code, 0, stderr)
    const refusal = await this.#upgrade(FEW_PODS, this.#wishFor([`${this.#unusedAddress()}/32`]))
    assert.notEqual(refusal.code, 0)
    assert.match(refusal.stdout + refusal.stderr, LOSS)
    const ranges = [...this.#expected.values()].map(address => `${address}/32`)
    await this.#succeeds(this.#upgrade(FEW_PODS, this.#wishFor(ranges)))
  }

  /** If the last wish is not in effect, the administrator types it again, and does what the answer says. */
  async getLastWish(): Promise<void> {
    if (await this.#isWishInEffect()) return
    const ranges = this.#wishFor(this.#wish)
    const usesDeploy = this.#picksDeploy()
    const { code, stdout, stderr } = await (usesDeploy ? deploy('--yes', ranges) : this.#helmUpgrade(ranges))
    await this.#check()
    if (await this.#isWishInEffect()) return
    if (usesDeploy) assert.notEqual(code, 0, stdout)
    await this.#consentTo(stdout + stderr, ranges)
  }

  async forgetReuseFlag(): Promise<void> {
    await this.#isRefused(this.#helm('upgrade', CHART, '--set=speaker.logLevel=warn'), /Add --reset-then-reuse-values/)
    await this.#isRefused(this.#helm('upgrade', CHART, ...baseArgs()), LOSS)
  }

  async handOverAndRollBack(): Promise<void> {
    const revision = (await goodRevisions()).at(-1)!
    const address = this.#unusedAddress()
    const name = `own-${this.#lastHost}`
    await configure(layer2Yaml(name, `${address}/32`))
    await this.#addService(name, address)
    await kubectl('label', `ipaddresspool/${name}`, `metallb.io/helm-entry=${name}`)
    await this.#succeeds(this.#helmUpgrade(`--set=configuration.ipAddressPools.${name}.spec.addresses={${address}/32}`))
    await this.#succeeds(this.#helm('rollback', revision))
  }

  async rollBack(): Promise<void> {
    await this.#rollBackTo(this.pick(...(await goodRevisions())))
  }

  async replaceSecret(): Promise<void> {
    await shell(`kubectl -n ${namespace} get secret/metallb-helm-configuration -o yaml | kubectl replace --force -f -`)
    // The fields of the Secret now belong to kubectl.
    if ((await shell('helm version --short')).startsWith('v4')) this.#conflictFlags = ['--force-conflicts']
    await this.#check()
  }

  async #rollBackTo(revision: string): Promise<string> {
    const output = await this.#succeeds(this.#helm('rollback', revision))
    this.#wish = (await releaseValues()).addresses
    if (!(await this.#isWishInEffect())) assert.match(output, CONSENT)
    return output
  }

  /** Gives the consent that `answer` offers. Services move as it says, or are deleted if they request an address. */
  async #consentTo(answer: string, ...values: string[]): Promise<void> {
    const [, consent] = CONSENT.exec(answer) ?? assert.fail(answer)
    const { code, stdout, stderr } = await this.#upgrade(...values, `--set=${consent}`)
    assert.equal(code, 0, stdout + stderr)
    assert.deepEqual(await defaultRanges(), this.#wish)
    for (const [name, address] of this.#expected) {
      if (!answer.includes(`Service default/${name} would lose`)) continue
      if (AUTOMATIC.includes(name)) {
        const moved = await addressOtherThan(name, address)
        assert.ok(answer.includes(`default/${name} would lose its address: ${address} -> ${moved}`), answer)
        this.#expected.set(name, moved)
      } else await this.#removeService(name)
    }
    await this.#check()
  }

  /** Returns the argument that asks for these ranges. */
  #wishFor(ranges: readonly string[]): string {
    this.#wish = ranges
    return `--set=addresses={${ranges}}`
  }

  async #isWishInEffect(): Promise<boolean> {
    return isDeepStrictEqual(await defaultRanges(), this.#wish)
  }

  #unusedAddress(): string {
    return `192.168.10.${++this.#lastHost}`
  }

  #unusedRanges(count: number): string[] {
    return Array.from({ length: count }, () => `${this.#unusedAddress()}/32`)
  }

  async #removeService(name: string): Promise<void> {
    await kubectl('delete', '--namespace=default', `service/${name}`)
    this.#expected.delete(name)
  }

  async #addService(name: string, address: string): Promise<void> {
    await apply(serviceYaml(name, 'web', AUTOMATIC.includes(name) ? '' : `loadBalancerIP: ${address}`))
    assert.deepEqual(await addressesOf(name), [address])
    this.#expected.set(name, address)
  }

  #helm(command: string, ...args: string[]): Promise<Output> {
    const argv = ['helm', command, 'metallb', ...args, `--namespace=${namespace}`, ...this.#conflictFlags]
    return withJobLog(() => run(argv, { timeoutMs: 400_000 }))
  }

  #helmUpgrade(...values: string[]): Promise<Output> {
    return this.#helm('upgrade', CHART, '--install', '--reset-then-reuse-values', ...baseArgs(), ...values)
  }

  #upgrade(...values: string[]): Promise<Output> {
    return this.#picksDeploy() ? deploy('--yes', ...values) : this.#helmUpgrade(...values)
  }

  #picksDeploy(): boolean {
    return this.pick(true, false) && this.#conflictFlags.length === 0
  }

  async #succeeds(command: Promise<Output>): Promise<string> {
    const { code, stdout, stderr } = await command
    assert.equal(code, 0, stdout + stderr)
    await this.#check()
    return stdout + stderr
  }

  async #isRefused(command: Promise<Output>, message: RegExp): Promise<string> {
    const { code, stdout, stderr } = await command
    await this.#check()
    assert.notEqual(code, 0, stdout + stderr)
    assert.match(stdout + stderr, message)
    return stdout + stderr
  }

  /** It also reads the objects, because a Service keeps its address for a while when its pool is gone. */
  async #check(): Promise<void> {
    const pools = await kube.list(ipAddressPools, { namespace })
    const advertised = (await kube.list(l2Advertisements, { namespace })).flatMap(({ spec }) => spec?.ipAddressPools)
    for (const [name, address] of this.#expected) {
      const pool = pools.find(({ spec }) => spec?.addresses?.includes(`${address}/32`))
      assert.ok(pool && advertised.includes(pool.metadata.name), `no advertised pool has ${address} of ${name}`)
      assert.deepEqual(await addressesOf(name), [address])
      await until(() => owner(address), `a node to answer ARP for ${address}`)
      await reach(address)
    }
  }
}

function addressOtherThan(name: string, former: string): Promise<string> {
  return until(async () => (await addressesOf(name)).find(address => address !== former), `a new address for ${name}`)
}

async function defaultRanges(): Promise<readonly string[]> {
  return (await kube.get(ipAddressPools, { namespace, name: 'default' })).spec!.addresses!
}

async function goodRevisions(): Promise<string[]> {
  const history: { revision: number; description: string }[] = JSON.parse(
    await shell(`helm history metallb --namespace ${namespace} --output json`),
  )
  return history.filter(({ description }) => !description.includes('failed')).map(({ revision }) => String(revision))
}
