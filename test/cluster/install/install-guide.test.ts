/** The commands of docs/guide/install.md and upgrading.md, run as they stand there. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, symlinkSync } from 'node:fs'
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
import { serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { writeUpstreamChart } from '../shared/upstream-release.ts'

const GUIDE = 'docs/guide/install.md'

const CHART = 'deploy/helm/metallb'
const BY_HELM = 'kubectl create namespace metallb-system; helm install -n metallb-system metallb'

/** What each section starts from. */
const SECTIONS: Readonly<Record<string, string>> = {
  'Install with Helm': '',
  'Install with kustomize': '',
  'Install from one file': '',
  'What is installed': 'kubectl apply -k deploy',
  "Switch from upstream's manifests": 'kubectl apply -k deploy',
}
const SWITCH_BY_HELM = "Switch from upstream's Helm chart"
const REMOVE = 'Remove, and install again'
const RESTORE = 'Restore the configuration'

describe('the installation guide', () => {
  const directory = mkdtempSync(join(dir, 'guide-'))

  before(() => {
    symlinkSync(resolve('deploy'), join(directory, 'deploy'))
    symlinkSync(resolve('deploy/all-in-one/metallb-native.yaml'), join(directory, 'metallb-native.yaml'))
  })

  const run = (script: string) => shell(`cd ${directory}\n${script}`)

  async function follow(page: string, title: string): Promise<void> {
    const scripts = commandsOf(page, title)
    assert.ok(scripts.length > 0, `${page} has no commands under '${title}'`)
    for (const script of scripts) await run(script)
  }

  for (const [title, start] of Object.entries(SECTIONS))
    test(title, async () => {
      await emptyCluster()
      await run(start)
      await follow(GUIDE, title)
    })

  test(SWITCH_BY_HELM, needsUpstream(), async () => {
    await emptyCluster()
    await run(`${BY_HELM} ${writeUpstreamChart(join(directory, 'upstream'), newestUpstream())}`)
    await follow(GUIDE, SWITCH_BY_HELM)
  })

  test('Upgrade, and roll back', async () => {
    await emptyCluster()
    await run(`${BY_HELM} ${CHART}`)
    for (const title of ['Upgrade', 'Roll back']) await follow('docs/guide/upgrading.md', title)
  })

  test('a BGP session with a password returns after removal and restore', async t => {
    await emptyCluster()
    const frr = await startRouter()
    t.after(() => frr.stop())
    await follow(GUIDE, 'Install with Helm')
    await configure(BGP_GUIDE + webServers('web') + serviceYaml('web', 'web'))
    const route = `${await addressesOf('web')}/32`
    await hasRoutes(frr, route)

    await follow(GUIDE, REMOVE)
    await hasRoutes(frr)
    const secrets = await run(`jq -r 'select(.kind == "Secret").metadata.name' configuration.json`)
    assert.equal(secrets, 'tor-password', "the installation's own Secrets are not saved")

    await follow(GUIDE, 'Install with Helm')
    await whenWebhookAnswers(() => follow(GUIDE, RESTORE))
    await hasRoutes(frr, route)
  })

  // In their order: deploy.test.ts, deploy-switch.test.ts, image.test.ts, package.slow.test.ts and only-images.test.ts.
  test('has no other section with commands, except those that other tests run', () => {
    const titles = readFileSync(GUIDE, 'utf8')
      .split('\n## ')
      .filter(section => section.includes('```sh'))
      .map(section => section.split('\n')[0])
    const followed = [...Object.keys(SECTIONS), SWITCH_BY_HELM, REMOVE, RESTORE]
    const others = titles.filter(title => !followed.includes(title!))
    assert.deepEqual(others, [
      'Install with one command',
      'Switch with one command',
      'Images',
      'metallbctl',
      'Replace only the images',
    ])
  })
})
