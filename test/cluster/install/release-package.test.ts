/** What `npm run release` has made and printed, used by somebody who has no checkout. */
import assert from 'node:assert/strict'
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { delimiter, dirname, join, relative, resolve } from 'node:path'
import { before, describe, test } from 'node:test'
import { daemonSets, deployments, pods } from '../../../src/api/index.ts'
import { must, SERVICE_RANGE } from '../../../src/lab/index.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import {
  addressesOf,
  apply,
  dir,
  emptyCluster,
  globalObjects,
  kube,
  kubectl,
  NAMESPACE as namespace,
  plan,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { removalScripts, scriptsIn } from '../../framework/kubernetes/installation.ts'
import { CLONE, printedLine, readPublished } from '../../framework/kubernetes/setup/published.ts'
import { cloneOf, LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { KUBERNETES, OLDEST_NODE } from '../../framework/programs.ts'
import { Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { withReleaseRegistry } from '../shared/release-registry.ts'
import { prepareNodes } from './deploy-command.ts'

const release = readPublished()
const REGISTRY = `127.0.0.1:${release.port}/lb`
const HOME = join(dir, 'user')
/** The printed lines name the files by this path. */
const FILES = relative(CLONE, release.folder)

/** Runs a command as the user: with the oldest Node.js, and with an empty folder in place of the checkout. */
async function asUser(command: string): Promise<string> {
  const env = {
    PATH: [join(HOME, 'bin'), dirname(OLDEST_NODE), KUBERNETES, process.env.PATH].join(delimiter),
    npm_config_prefix: HOME,
    npm_config_offline: 'true',
  }
  const script = `cd "$1"; mount -t tmpfs none "$0"; ${command}`
  const output = await must(['unshare', '--mount', 'sh', '-ec', script, resolve(), HOME], { env, timeoutMs: 900_000 })
  console.log(`$ ${command}\n${output}`)
  return output
}

/** Follows the section on removal of the package's own manual. */
async function removeAsUser(way: 'helm' | 'manifests'): Promise<void> {
  const scripts = scriptsIn(await asUser('metallbctl docs upgrading remove-metallb'))
  await asUser(removalScripts(scripts)[way])
  await until(async () => (await globalObjects()).length === 0, 'all objects of MetalLB to go')
}

/** The containers of all workloads, each as its image and its arguments, by their names. */
async function containers(): Promise<Record<string, string[]>> {
  const workloads = [...(await kube.list(deployments, { namespace })), ...(await kube.list(daemonSets, { namespace }))]
  const all = workloads.flatMap(({ spec }) => spec.template.spec.containers)
  return Object.fromEntries(all.map(({ name, image, args = [] }) => [name, [image!, ...args.toSorted()]]))
}

/** Two controllers, and on each node a speaker and a node agent, are ready and run this version from there. */
async function assertRunsFrom(registry: string): Promise<void> {
  await rolledOut()
  const selector = 'app.kubernetes.io/name=metallb'
  await kubectl('wait', '--for=condition=ready', 'pod', `--selector=${selector}`)
  const running = await kube.list(pods, { namespace, labelSelector: selector })
  const registries = running.map(({ spec }) => dirname(spec!.containers![0]!.image!))
  assert.deepEqual(registries, Array(2 + 2 * plan.nodes.length).fill(registry))
  for (const { metadata } of running)
    assert.ok((await kubectl('logs', metadata.name)).includes(`"version":"${VERSION}"`), metadata.name)
}

async function assertServiceAnswers(): Promise<void> {
  await apply(webServers('web') + serviceYaml('web', 'web'))
  await reach((await addressesOf('web'))[0]!)
}

before(async () => {
  await prepareNodes()
  cpSync(release.folder, join(HOME, FILES), { recursive: true })
  await asUser(printedLine(release, 'npm'))
})

test('npm version has committed and tagged all that names the next version', async () => {
  const { version } = JSON.parse(readFileSync(join(CLONE, 'package.json'), 'utf8'))
  assert.notEqual(version, VERSION)
  assert.equal(await shell(`git -C '${CLONE}' describe --dirty`), `v${version}`)
  await shell(`cd '${CLONE}'; '${process.execPath}' tools/generate/manifests.ts --check`)
})

test("the package's manual leads to a Service and to a clean removal, while no registry runs", async () => {
  const guide = (await asUser('metallbctl docs install install-from-a-release'))
    .replace('https://example.com/metallb-ts', `./${FILES}`)
    .replace('metallb-images', `${FILES}/metallb-images`)
    .replaceAll('VERSION', VERSION)
    .replaceAll('192.168.1.240-250', `${SERVICE_RANGE} --yes`)
  const [fromRegistry = '', fromArchive = ''] = scriptsIn(guide)
  const [installPackage = ''] = fromRegistry.split('\nmetallbctl ')
  const installed = await asUser(`npm uninstall --global metallb\n${installPackage}\n${fromArchive}`)
  await assertRunsFrom('metallb.invalid')

  const firstService = await asUser(installed.match(/metallbctl docs first-steps [\w-]+/)![0])
  const [, name, yaml] = firstService.match(/```yaml file=(\S+)\n(.*?)```/s)!
  writeFileSync(join(HOME, name!), yaml!)
  assert.match(await asUser(scriptsIn(firstService).join('')), /client=/)

  await asUser(`kubectl delete -f ${name}`)
  await removeAsUser('helm')
})

test("the package's manual removes all of a release's manifests", async () => {
  await emptyCluster()
  await asUser(printedLine(release, 'kubectl'))
  await removeAsUser('manifests')
})

describe('with the registry of the release', () => {
  withReleaseRegistry()

  test('the printed line for metallbctl installs, and those for Helm and kubectl install the same', async () => {
    await emptyCluster()
    await asUser(`${printedLine(release, 'metallbctl').replace('RANGE', SERVICE_RANGE)} --yes`)
    await assertRunsFrom(REGISTRY)
    await assertServiceAnswers()
    const installed = await containers()

    for (const program of ['helm', 'kubectl']) {
      await emptyCluster()
      await asUser(printedLine(release, program))
      await rolledOut()
      assert.deepEqual(await containers(), installed, program)
    }
  })

  test('metallbctl upgrades what npm run deploy of the last release has installed', needs(LAST_RELEASE), async () => {
    await emptyCluster()
    await shell(`cd '${cloneOf(LAST_RELEASE)}'; npm run deploy -- --addresses 192.168.10.199 --yes`)
    const load = await Load.start()
    await load.isUndisturbedBy(async () => {
      await asUser('metallbctl install --yes')
      await assertRunsFrom(REGISTRY)
    })
    assert.match(await kubectl('get', 'ipaddresspool/default'), /192.168.10.199/)
  })
})
