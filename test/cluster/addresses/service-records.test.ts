/** The controller's records survive tools that own the Services, an upgrade from the last release, and a rollback. */
import assert from 'node:assert/strict'
import { symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, test } from 'node:test'
import { recordsOf, services } from '../../../src/api/index.ts'
import { LAST_IPS_ANNOTATION, OWNER_ANNOTATION, POOL_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import { copyOf, recordOf, type ServiceRecords } from '../../../src/core/kubernetes/service-records.ts'
import { must } from '../../../src/lab/index.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import {
  addressesOf,
  dir,
  emptyCluster,
  kube,
  kubectl,
  metallbctl,
  rolledOut,
  setServiceType,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf, restartSpeaker } from '../../framework/kubernetes/installation.ts'
import { folderOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { SERVICES, serviceYaml } from '../../framework/workloads/index.ts'

/** No change of the pools has taken an address here, so there is no record of former ones. */
const USUAL_RECORDS = ['pool', 'lastIps', 'layer2Owner'] as const

const read = async (name: string) => recordsOf(await kube.get(services, { namespace: 'default', name }))

async function untilAll(what: string, holds: (service: ServiceRecords) => unknown): Promise<void> {
  await until(async () => (await Promise.all(SERVICES.map(read))).every(holds), what)
}

function replace(...names: readonly string[]): Promise<string> {
  return must(['kubectl', 'replace', '-f', '-'], { input: names.map(name => serviceYaml(name, 'web')).join('') })
}

const flagPatch = (value: string) =>
  JSON.stringify([{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value }])

async function addFlag(flag: string): Promise<void> {
  await kubectl('patch', 'deployment/controller', '--type=json', `--patch=${flagPatch(flag)}`)
  await rolledOut()
}

/** Makes `dir` look like a user's checkout of the last release, with a kustomization. */
function writeOldCheckout(): void {
  const kustomization = {
    resources: ['deploy/native'],
    replicas: [{ name: 'controller', count: 1 }],
    patches: [{ target: { kind: 'Deployment', name: 'controller' }, patch: flagPatch('--no-fail-back') }],
  }
  symlinkSync(join(folderOf(LAST_RELEASE), 'deploy'), join(dir, 'deploy'))
  writeFileSync(join(dir, 'kustomization.yaml'), JSON.stringify(kustomization))
}

const setController = (tag: string) =>
  kubectl('set', 'image', 'deployment/controller', `*=placeholder.invalid/metallb-ts/controller:${tag}`)
const setSpeakers = (tag: string) =>
  kubectl('set', 'image', 'daemonset/speaker', `*=placeholder.invalid/metallb-ts/speaker:${tag}`)
const setStrategy = (type: string) =>
  kubectl('patch', 'daemonset/speaker', `--patch=${JSON.stringify({ spec: { updateStrategy: { type } } })}`)

describe("the controller's records", needs(LAST_RELEASE), () => {
  let load: Load
  let elected: ReadonlyMap<string, string>

  async function expectOwners(ownerOf: (address: string) => string): Promise<void> {
    for (const [index, address] of load.addresses.entries()) {
      const node = ownerOf(address)
      load.owners.set(address, node)
      await until(async () => recordOf(await read(SERVICES[index]!), 'layer2Owner') === node, `${address} on ${node}`)
    }
    await load.ownersAreTheSame()
  }

  /** Afterwards only its record keeps each address on the node that loses the election. */
  async function swapOwners(): Promise<void> {
    const other = (address: string) => (elected.get(address) === 'node1' ? 'node2' : 'node1')
    const annotate = (...args: string[]) => kubectl('annotate', '--namespace=default', 'services', ...args)
    for (const [index, address] of load.addresses.entries())
      await annotate(SERVICES[index]!, `metallb.io/preferred-node=${other(address)}`)
    await expectOwners(other)
    await annotate('--all', 'metallb.io/preferred-node-')
  }

  const areSpread = () => expectOwners(address => elected.get(address)!)
  const areAllCopied = () =>
    untilAll('the records', ({ records }) => USUAL_RECORDS.every(name => records?.[name]?.copy === 'Annotated'))
  const haveOnlyPoolAnnotation = () =>
    untilAll("only upstream's annotation", ({ annotations }) => Object.keys(annotations).join() === POOL_ANNOTATION)

  before(async () => {
    await emptyCluster()
    writeOldCheckout()
    await kubectl('apply', '-k', dir)
    await rolledOut()
    load = await Load.start()
    elected = new Map(load.owners)
    await swapOwners()
  })

  test('an upgrade from the last release keeps them, and moves no address', () =>
    load.isUndisturbedBy(async () => {
      await Promise.all([setController(VERSION), setSpeakers(VERSION)])
      await rolledOut()
      await areAllCopied()
    }))

  test("the guide's kubectl command spreads the addresses", async () => {
    await shell(commandsOf('docs/guide/maintenance.md', 'Spread the addresses').at(-1)!)
    await areSpread()
    await areAllCopied()
    await swapOwners()
  })

  test('kubectl replace moves no address', () =>
    load.isUndisturbedBy(async () => {
      await replace(...SERVICES)
      await untilAll('the copies to return', service => USUAL_RECORDS.every(name => copyOf(service, name)))
    }))

  test('the controller gives up the copies if they are removed again and again, and no address moves', () =>
    load.isUndisturbedBy(async () => {
      const isGivenUp = ({ records }: ServiceRecords) => records?.lastIps?.copy === 'AnnotationContested'
      const annotations = `${LAST_IPS_ANNOTATION}- ${OWNER_ANNOTATION}-`
      await until(async () => {
        await shell(`kubectl annotate --namespace=default services ${SERVICES.join(' ')} ${annotations}`)
        return (await Promise.all(SERVICES.map(read))).every(isGivenUp)
      }, 'the controller to give up')
      await untilAll('the end of the copies', ({ records }) => records?.layer2Owner?.copy === 'AnnotationContested')
      const events = () =>
        kubectl('get', 'events', '--namespace=default', '--field-selector=reason=AnnotationContested')
      await until(async () => (await events()).includes(LAST_IPS_ANNOTATION), 'the event')
    }))

  test('metallbctl spreads Services without copies, and a new controller writes none', async () => {
    await kubectl('rollout', 'restart', 'deployment/controller')
    await rolledOut()
    const { code, stdout, stderr } = await metallbctl('spread')
    assert.equal(code, 0, stdout + stderr)
    await areSpread()
    await swapOwners()
    await haveOnlyPoolAnnotation()
  })

  test('speakers of both releases agree on the owners of Services without copies', () =>
    load.isUndisturbedBy(async () => {
      await setStrategy('OnDelete')
      await setSpeakers(LAST_RELEASE.commit)
      await restartSpeaker('node2')
    }))

  test('a rollback to the last release moves no address', () =>
    load.isUndisturbedBy(async () => {
      await kubectl('apply', '-k', dir)
      await setStrategy('RollingUpdate')
      await rolledOut()
    }))

  test('the command that removes the conditions also ends the dispute about the copies', async () => {
    await shell(commandsOf('docs/reference/addresses.md', 'What the controller records')[0]!)
    await areAllCopied()
  })

  test('after kubectl replace, a backup without status has the addresses', async () => {
    await setController(VERSION)
    await rolledOut()
    await replace(...SERVICES)
    await untilAll('the copies to return', service => copyOf(service, 'lastIps'))
    const backup = await Promise.all(SERVICES.map(read))
    await kubectl('delete', '--namespace=default', 'services', ...SERVICES)
    // In this order, Services without a record would swap their addresses.
    for (const [index, name] of [...SERVICES.entries()].reverse()) {
      const metadata = `metadata: ${JSON.stringify({ name, annotations: backup[index]!.annotations })}`
      const input = serviceYaml(name, 'web').replace(/^metadata: .*/m, metadata)
      await must(['kubectl', 'create', '-f', '-'], { input })
      assert.deepEqual(await addressesOf(name), [load.addresses[index]])
    }
  })

  test("without copies, the guide's backup still has the addresses", async () => {
    await addFlag('--service-annotations=false')
    await haveOnlyPoolAnnotation()
    const [backup, restore] = commandsOf('docs/guide/upgrading.md', 'Back up and restore Services')
    const [first, ...others] = SERVICES
    await kubectl('delete', '--namespace=default', 'services', first!) // frees the lowest address
    await shell(`cd ${dir}\n${backup}`)
    await kubectl('delete', '--namespace=default', 'services', ...others)
    await shell(`cd ${dir}\n${restore}`)
    assert.deepEqual((await Promise.all(others.map(addressesOf))).flat(), load.addresses.slice(1))
  })

  test('a Service whose annotations are reset again and again follows its renumbered pool', async () => {
    await until(async () => {
      await replace('web-2').catch(() => {}) // it conflicts with a write of the controller
      return (await read('web-2')).records?.pool?.copy === 'AnnotationContested'
    }, 'the controller to give up')
    await kubectl('patch', 'ipaddresspool/lan', '--type=merge', '--patch={"spec": {"addresses": ["192.0.2.0/28"]}}')
    await until(async () => (await addressesOf('web-2'))[0]!.startsWith('192.0.2.'), 'the new address')
    assert.deepEqual((await read('web-2')).annotations, {})
    assert.doesNotMatch(await kubectl('logs', 'deployment/controller'), /rewriteLimited|statusContested/)
  })

  test('the records end with the type LoadBalancer', async () => {
    await until(async () => (await read('web-3')).records?.layer2Owner, 'a recorded owner')
    await setServiceType('web-3', 'ClusterIP')
    await until(async () => (await read('web-3')).records === undefined, 'the conditions to go')
  })
})
