/** The commands of the manual that install, switch, upgrade and remove, run as they stand there. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { before, describe, test } from 'node:test'
import {
  addressesOf,
  configure,
  dir,
  emptyCluster,
  shell,
  whenWebhookAnswers,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf, hasRoutes, startRouter } from '../../framework/kubernetes/installation.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import { needsUpstream, newestUpstream } from '../../framework/upstream-files.ts'
import { fromPool, LAYER_2, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { writeUpstreamChart } from '../shared/upstream-release.ts'
import { removeAsGuideSays } from './deploy-command.ts'

const INSTALL = 'docs/guide/install.md'
const SWITCH = 'docs/guide/switch.md'
const UPGRADING = 'docs/guide/upgrading.md'

const CHART = 'deploy/helm/metallb'
const BY_HELM = 'kubectl create namespace metallb-system; helm install -n metallb-system metallb'

describe('the installation guide', () => {
  const directory = mkdtempSync(join(dir, 'guide-'))

  before(() => symlinkSync(resolve('deploy'), join(directory, 'deploy')))

  const run = (script: string) => shell(`cd ${directory}\n${script}`)

  async function follow(page: string, title: string): Promise<void> {
    const scripts = commandsOf(page, title)
    assert.ok(scripts.length > 0, `${page} has no commands under '${title}'`)
    for (const script of scripts) await run(script)
  }

  for (const title of ['Install with Helm', 'Install from one file'])
    test(title, async () => {
      await emptyCluster()
      await follow(INSTALL, title)
    })

  test('Install with kustomize, and set a flag', async () => {
    await emptyCluster()
    const parts = readFileSync(INSTALL, 'utf8').match(/(?<=```yaml file=kustomization.yaml\n).*?(?=```)/gs)!
    writeFileSync(join(directory, 'kustomization.yaml'), parts.join(''))
    await run('kubectl apply -k .')
    assert.match(await run('kubectl -n metallb-system get daemonset speaker -o yaml'), /--gratuitous-arp-interval=60s/)
  })

  test('Switch by hand, and back', needsUpstream(), async () => {
    await emptyCluster()
    await run(`${BY_HELM} ${writeUpstreamChart(join(directory, 'upstream'), newestUpstream())}`)
    for (const title of ['Switch by hand', 'Switch back']) await follow(SWITCH, title)
  })

  test('Upgrade, and roll back', async () => {
    await emptyCluster()
    await run(`${BY_HELM} ${CHART}`)
    for (const title of ['Upgrade', 'Roll back']) await follow(UPGRADING, title)
  })

  test('a BGP session with a password returns after removal and restore', async t => {
    await emptyCluster()
    const frr = await startRouter()
    t.after(() => frr.stop())
    await follow(INSTALL, 'Install with Helm')
    await configure(BGP_GUIDE + webServers('web') + serviceYaml('web', 'web'))
    const route = `${await addressesOf('web')}/32`
    await hasRoutes(frr, route)

    await follow(UPGRADING, 'Back up the configuration')
    await removeAsGuideSays()
    await hasRoutes(frr)
    const secrets = await run(`jq -r 'select(.kind == "Secret").metadata.name' configuration.json`)
    assert.equal(secrets, 'tor-password', "the installation's own Secrets are not saved")

    await follow(INSTALL, 'Install with Helm')
    await whenWebhookAnswers(() => follow(UPGRADING, 'Restore the configuration'))
    await hasRoutes(frr, route)
  })

  test("Services keep their addresses in a restore of the values' pool and another one", async () => {
    const helm = `helm upgrade --install metallb ${CHART} -n metallb-system --create-namespace --wait`
    const range = '192.168.10.199/32'
    await emptyCluster()
    await run(`${helm} --set frrk8s.enabled=false,addresses={${range}}`)
    await configure(
      LAYER_2 + serviceYaml('one', 'web', '', fromPool('default')) + serviceYaml('two', 'web', '', fromPool('lan')),
    )
    const addresses = () => Promise.all(['one', 'two'].map(addressesOf))
    const before = await addresses()
    await follow(UPGRADING, 'Back up the configuration')
    await run('helm get values metallb -n metallb-system -o yaml >values.yaml')
    await removeAsGuideSays()

    const [withoutPools] = readFileSync(UPGRADING, 'utf8').match(/--set addresses=null[^`]*/)!
    await run(`${helm} -f values.yaml ${withoutPools}`)
    await whenWebhookAnswers(() => follow(UPGRADING, 'Restore the configuration'))
    await run(`${helm} -f values.yaml --set 'addresses={${range},192.168.10.198/32}'`)
    assert.match(await run('kubectl -n metallb-system get ipaddresspool/default'), /192\.168\.10\.198/)
    assert.deepEqual(await addresses(), before)
  })
})
