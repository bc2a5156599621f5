/** A protected pool refuses to take an address, can be renumbered without an outage, and blocks no removal. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, test } from 'node:test'
import { Probe } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  dir,
  globalObjects,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  reach,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf, install, removalScripts } from '../../framework/kubernetes/installation.ts'
import { urlOf } from '../../framework/traffic/url.ts'
import { until } from '../../framework/until.ts'
import { ALL_BY_LAYER_2, PROTECTED, poolYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const OLD = ['192.168.10.200/29', 'fd00:192:168:10::200/125']
const NEW = ['192.168.10.224/29', 'fd00:192:168:10::300/125']

const inDefault = (...args: string[]) => kubectl(...args, '--namespace=default')
const hasAddresses = (name: string, ...expected: string[]) =>
  eventually(async () => assert.deepEqual((await addressesOf(name)).sort(), expected.sort()))

function poolFile(ranges: readonly string[], metadata: string): string {
  const file = join(dir, 'pool.yaml')
  writeFileSync(file, poolYaml('lan', ranges, '', metadata))
  return file
}

async function installWithService(): Promise<void> {
  await install('native')
  await configure(poolYaml('lan', OLD, '', PROTECTED) + ALL_BY_LAYER_2 + webServers('web'))
  await apply(serviceYaml('web', 'web', 'ipFamilyPolicy: RequireDualStack'))
  await hasAddresses('web', '192.168.10.200', 'fd00:192:168:10::200')
}

describe('a protected pool', () => {
  const REFUSAL =
    /pool lan is protected, .* from 1 Service: default\/web\. To consent, remove its label metallb\.io\/protected/

  /** `validate --diff` and `plan` must agree with the API server. */
  async function isRefused(file: string, expected: boolean): Promise<void> {
    const answer = await kubectl('apply', '--dry-run=server', '-f', file).catch(String)
    const validated = await metallbctl('validate', '--diff', '-f', file)
    const planned = await mustRunMetallbctl('plan', '--live', '--with', file)
    for (const text of [answer, validated.stdout, planned]) assert.equal(REFUSAL.test(text), expected, text)
    assert.equal(validated.code, expected ? 1 : 0)
  }

  before(installWithService)

  test('refuses an edit and a deletion, also in a dry run, as validate and plan foresee', async () => {
    const file = poolFile(NEW, PROTECTED)
    await isRefused(file, true)
    await assert.rejects(kubectl('apply', '-f', file), REFUSAL)
    await assert.rejects(
      kubectl('apply', '--server-side', '--force-conflicts', '--dry-run=server', '-f', file),
      REFUSAL,
    )
    await assert.rejects(kubectl('delete', 'ipaddresspool/lan'), REFUSAL)
    await assert.rejects(kubectl('delete', 'ipaddresspools', '--all', '--dry-run=server'), REFUSAL)
    writeFileSync(file, ALL_BY_LAYER_2)
    assert.match(await mustRunMetallbctl('plan', '--live', '--with', file, '--prune'), REFUSAL)
  })

  test('takes a file without the label as consent, unless the label was set by hand', async () => {
    await isRefused(poolFile(NEW, ''), false)
    await kubectl('apply', '-f', poolFile(OLD, ''))
    await kubectl('label', 'ipaddresspool/lan', 'metallb.io/protected=true')
    await isRefused(poolFile(NEW, ''), true)
    await kubectl('apply', '-f', poolFile(OLD, PROTECTED))
    await isRefused(poolFile(NEW, ''), false)
  })

  test("is renumbered by the guide's steps, and no request fails", async t => {
    const probes: Probe[] = []
    t.after(() => Promise.all(probes.map(probe => probe.stop())))
    const answered = async () => {
      const since = Date.now()
      await until(() => probes.every(probe => probe.responsesSince(since).length >= 25), 'the addresses to answer')
    }
    /** As a change of DNS does it. */
    const sendClientsTo = async (...addresses: string[]) => {
      for (const probe of probes.splice(0)) {
        await probe.stop()
        assert.deepEqual(
          probe.attempts.filter(({ error }) => error !== undefined),
          [],
        )
      }
      for (const address of addresses) await reach(address)
      probes.push(...addresses.map(address => new Probe(client, `${urlOf(address)}/static`, 40, 15_000)))
      await answered()
    }
    const old = ['192.168.10.200', 'fd00:192:168:10::200']
    const next = ['192.168.10.224', 'fd00:192:168:10::300']
    await apply(serviceYaml('pinned', 'web', '', 'annotations: { metallb.io/loadBalancerIPs: 192.168.10.201 }'))
    await hasAddresses('pinned', '192.168.10.201')
    await sendClientsTo(...old)

    const reserved = `annotations: { metallb.io/reservations: '${JSON.stringify([{ addresses: OLD }])}' }`
    await kubectl('apply', '-f', poolFile([...OLD, ...NEW], `${PROTECTED}, ${reserved}`))
    const available = () => kubectl('get', 'ipaddresspool/lan', '--output=jsonpath={.status.availableIPv4}')
    await until(async () => Number(await available()) >= 8, 'the controller to know the new range')
    await inDefault('annotate', 'service/web', 'service/pinned', 'metallb.io/addresses-per-family=2')
    await hasAddresses('web', ...old, ...next)
    await hasAddresses('pinned', '192.168.10.201')
    await answered()

    // A Service with a pinned address gets no second one, so a copy of it takes the new address.
    await apply(serviceYaml('copy', 'web', '', 'annotations: { metallb.io/loadBalancerIPs: 192.168.10.231 }'))
    await sendClientsTo(...next, '192.168.10.231')
    await inDefault('delete', 'service/pinned')

    await assert.rejects(kubectl('apply', '-f', poolFile(NEW, PROTECTED)), /is protected.*default\/web/)
    await kubectl('apply', '-f', poolFile(NEW, ''))
    await hasAddresses('web', ...next, '192.168.10.225', 'fd00:192:168:10::301')
    await inDefault('annotate', 'service/web', 'metallb.io/addresses-per-family-')
    await hasAddresses('web', ...next)
    await kubectl('apply', '-f', poolFile(NEW, PROTECTED))
    await answered()
    await sendClientsTo()
    const uid = await inDefault('get', 'service/web', '--output=jsonpath={.metadata.uid}')
    const events = await inDefault('get', 'events', `--field-selector=involvedObject.uid=${uid}`)
    assert.match(events, /IPAllocated/)
    assert.doesNotMatch(events, /FormerAddressAvailable/)
    assert.doesNotMatch(await mustRunMetallbctl('explain', 'service', 'default/web'), /can go back/)
  })
})

describe('a protected pool in use', () => {
  const UPGRADING = 'docs/guide/upgrading.md'
  const follow = (title: string) => shell(`cd ${dir}\n${commandsOf(UPGRADING, title)[0]}`)
  const isInUse = () =>
    eventually(() => assert.rejects(kubectl('delete', 'ipaddresspool/lan', '--dry-run=server'), /is protected/))

  /** The Services of the tests before stay, and so the pool is in use again at once. */
  async function reinstallAndRestore(): Promise<void> {
    await kubectl('apply', '-f', 'deploy/all-in-one/metallb-native.yaml')
    await eventually(() => follow('Restore the configuration'))
    await isInUse()
  }

  before(() => follow('Back up the configuration'))

  test('goes with its namespace, and returns in a restore', async () => {
    const held = await addressesOf('web')
    await isInUse()
    await kubectl('delete', 'namespace/metallb-system', '--timeout=4m')
    await reinstallAndRestore()
    await follow('Restore the configuration')
    assert.deepEqual(await addressesOf('web'), held)
  })

  test('goes with its CRD while the controller runs', async () => {
    await kubectl('delete', 'crd/ipaddresspools.metallb.io', '--timeout=1m')
    await reinstallAndRestore()
  })

  test('can be deleted while no controller runs', async () => {
    await kubectl('delete', '--cascade=foreground', 'deployment/controller')
    await kubectl('delete', 'ipaddresspool/lan')
    await reinstallAndRestore()
  })

  test("goes in the guide's removal", async () => {
    await shell(removalScripts().manifests)
    assert.deepEqual(await globalObjects(), [])
  })
})
