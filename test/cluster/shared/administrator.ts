/** An administrator's commands on a release. After each one, all Services must have their addresses and answer. */
import assert from 'node:assert/strict'
import { ipAddressPools, l2Advertisements } from '../../../src/api/index.ts'
import { type Output, run } from '../../../src/lab/index.ts'
import { contentTag, imageArgs } from '../../../tools/deploy/images.ts'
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
import { deploy } from '../install/deploy-command.ts'

const LOSS = /Service default\/web would lose its address.*acceptLoss=([\w-]+)/s

/** The images as `npm run deploy` names them, and Pods that are ready soon. */
export function baseArgs(tag = contentTag()): string[] {
  const probes = ['controller', 'speaker'].map(
    name => `--set=${name}.readinessProbe.initialDelaySeconds=0,${name}.readinessProbe.periodSeconds=1`,
  )
  const small = '--set=highAvailability=false,frrk8s.enabled=false,controller.replicas=1'
  return [small, ...probes, ...imageArgs({ registry: undefined, tag })]
}

export class Administrator {
  readonly pick: ReturnType<typeof pickerOf>
  /** The address of each Service. */
  readonly #expected = new Map<string, string>()
  #lastHost = 199
  /** Rollbacks leave out the revision of 0.4.0, whose Job does not know the rule. */
  #firstRevision = 1
  #conflictFlags: string[] = []

  constructor(seed: number) {
    this.pick = pickerOf(seed)
  }

  async install(chart: string, args: readonly string[]): Promise<void> {
    const address = this.#unusedAddress()
    await this.#succeeds(this.#helm('install', chart, '--create-namespace', ...args, `--set=addresses={${address}/32}`))
    if (chart !== CHART) this.#firstRevision = 2
    await this.#addService('web', address)
  }

  async widenByHandAndRerun(): Promise<void> {
    const address = this.#unusedAddress()
    const body = { spec: { addresses: [...(await defaultRanges()), `${address}/32`] } }
    await whenWebhookAnswers(() => kube.patch(ipAddressPools, { namespace, name: 'default' }, { type: 'merge', body }))
    await this.#addService(`widened-${this.#lastHost}`, address)
    assert.match(await this.#succeeds(this.#upgrade()), /IPAddressPool default is left as it is/)
  }

  /** The second try must not count as a run with unchanged entries. */
  async mistypeRangeTwice(): Promise<void> {
    const typo = `--set=addresses={${this.#unusedAddress()}/32}`
    await this.#isRefused(this.#helmUpgrade(typo), LOSS)
    await this.#isRefused(this.#upgrade(typo), LOSS)
  }

  async addRange(): Promise<void> {
    const ranges = [...(await defaultRanges()), `${this.#unusedAddress()}/32`]
    await this.#succeeds(this.#upgrade(`--set=addresses={${ranges}}`))
    assert.deepEqual(await defaultRanges(), ranges)
  }

  /** The pool's other Services request addresses that it will no longer have, so they are deleted first. */
  async renumberWithConsent(): Promise<void> {
    for (const name of this.#expected.keys()) {
      if (!name.startsWith('widened')) continue
      await kubectl('delete', '--namespace=default', `service/${name}`)
      this.#expected.delete(name)
    }
    const address = this.#unusedAddress()
    const range = `--set=addresses={${address}/32}`
    const [, code] = await this.#isRefused(this.#upgrade(range), LOSS)
    const { code: exitCode, stderr } = await this.#upgrade(range, `--set=acceptLoss=${code}`)
    assert.equal(exitCode, 0, stderr)
    await until(async () => (await addressesOf('web'))[0] === address, 'the new address')
    this.#expected.set('web', address)
    await this.#check()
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
    const revisions = (await goodRevisions()).filter(revision => Number(revision) >= this.#firstRevision)
    await this.#succeeds(this.#helm('rollback', this.pick(...revisions)))
  }

  async replaceSecret(): Promise<void> {
    await shell(`kubectl -n ${namespace} get secret/metallb-helm-configuration -o yaml | kubectl replace --force -f -`)
    // The fields of the Secret now belong to kubectl.
    if ((await shell('helm version --short')).startsWith('v4')) this.#conflictFlags = ['--force-conflicts']
    await this.#check()
  }

  async disableCrds(): Promise<void> {
    const values = `--set=crds.enabled=false,crds.keep=${this.pick(true, false)}`
    await this.#isRefused(this.#helmUpgrade(values), /These values remove CRDs/)
  }

  #unusedAddress(): string {
    return `192.168.10.${++this.#lastHost}`
  }

  /** All but `web` request their address. */
  async #addService(name: string, address: string): Promise<void> {
    await apply(serviceYaml(name, 'web', name === 'web' ? '' : `loadBalancerIP: ${address}`))
    assert.deepEqual(await addressesOf(name), [address])
    this.#expected.set(name, address)
  }

  #helm(command: string, ...args: string[]): Promise<Output> {
    return run(['helm', command, 'metallb', ...args, `--namespace=${namespace}`, ...this.#conflictFlags], {
      timeoutMs: 400_000,
    })
  }

  #helmUpgrade(...values: string[]): Promise<Output> {
    return this.#helm('upgrade', CHART, '--reset-then-reuse-values', ...baseArgs(), ...values)
  }

  #upgrade(...values: string[]): Promise<Output> {
    const usesDeploy = this.pick(true, false) && this.#conflictFlags.length === 0
    return usesDeploy ? deploy('--yes', ...values) : this.#helmUpgrade(...values)
  }

  async #succeeds(command: Promise<Output>): Promise<string> {
    const { code, stdout, stderr } = await command
    assert.equal(code, 0, stdout + stderr)
    await this.#check()
    return stdout + stderr
  }

  async #isRefused(command: Promise<Output>, message: RegExp): Promise<string[]> {
    const { code, stdout, stderr } = await command
    await this.#check()
    assert.notEqual(code, 0, stdout + stderr)
    return message.exec(stdout + stderr) ?? assert.fail(stdout + stderr)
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

async function defaultRanges(): Promise<readonly string[]> {
  return (await kube.get(ipAddressPools, { namespace, name: 'default' })).spec!.addresses!
}

async function goodRevisions(): Promise<string[]> {
  const history: { revision: number; description: string }[] = JSON.parse(
    await shell(`helm history metallb --namespace ${namespace} --output json`),
  )
  return history.filter(({ description }) => !description.includes('failed')).map(({ revision }) => String(revision))
}
