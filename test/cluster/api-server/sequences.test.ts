/** The sequences that the webhook names for a change of two objects work, and the router loses no route. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { addressesOf, apply, configure, dir, kubectl, plan, router, shell } from '../../framework/kubernetes/cluster.ts'
import { commandsOf, install } from '../../framework/kubernetes/installation.ts'
import { Bird } from '../../framework/routers/bird.ts'
import { buildBirdConfig } from '../../framework/routers/bird-config.ts'
import { until } from '../../framework/until.ts'
import { poolYaml, resourceYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'

/** Only the second announces the pool `spare`, so deleting it would withdraw a route. */
const advertisements = (localPref: number, pools = 'lan') =>
  resourceYaml('BGPAdvertisement', 'first', `localPref: ${localPref}, ipAddressPools: [${pools}]`) +
  resourceYaml('BGPAdvertisement', 'second', `localPref: ${localPref}, ipAddressPools: [${pools}, spare]`)

const ADDRESSES = { low: '203.0.113.0', high: '203.0.113.1', other: '203.0.113.8' }

const session = { name: 'node1', local: `${router.address} as 64512`, neighbor: `${plan.nodes[0]!.address} as 64512` }
const config = buildBirdConfig({ routerId: router.address, sessions: [{ ...session, options: ['direct'] }] })
const bird = new Bird({ netns: router.netns, config })

/** Waits until every route has this preference. Rejects if a route was ever withdrawn, or a Service has moved. */
async function hasAllRoutes(localPref: number): Promise<void> {
  const count = async () => (await bird.ask('show route all')).split(`local_pref: ${localPref}\n`).length - 1
  await until(async () => (await count()) === 3, `three routes with the preference ${localPref}`)
  assert.match(await bird.ask('show protocols all node1'), /Import withdraws: +0 /)
  for (const [name, address] of Object.entries(ADDRESSES)) assert.deepEqual(await addressesOf(name), [address])
}

/** Pauses after each command as a person does, so that the daemons act on every state in between. */
async function follow(page: string, title: string, files: Record<string, string>): Promise<void> {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(dir, name), text)
  await shell(`cd ${dir}; kubectl() { command kubectl "$@"; sleep 2; }\n${commandsOf(page, title)[0]}`)
}

const dryRun = (yaml: string) => shell('kubectl apply --server-side --dry-run=server -f - <<<"$YAML"', { YAML: yaml })

before(async () => {
  await install('native')
  await bird.start()
  const peer = resourceYaml('BGPPeer', 'tor', `myASN: 64512, peerASN: 64512, peerAddress: ${plan.router.address}`)
  await configure(poolYaml('lan', '203.0.113.0/31') + poolYaml('spare', '203.0.113.8/29') + advertisements(120) + peer)
  await apply(webServers('web'))
  for (const name of Object.keys(ADDRESSES)) {
    await apply(serviceYaml(name, 'web'))
    await addressesOf(name)
  }
  await hasAllRoutes(120)
})
after(() => bird.stop())

test('a pool is split', async () => {
  const files = { 'lan.yaml': poolYaml('lan', '203.0.113.0/32'), 'apps.yaml': poolYaml('apps', '203.0.113.1/32') }
  await assert.rejects(dryRun(Object.values(files).join('')), /2\. delete lan; 3\. .* apply apps, and after it lan /)
  await follow('docs/reference/addresses.md', 'Splitting a pool', {
    ...files,
    'advertisements.yaml': advertisements(120, 'lan, apps'),
  })
  await kubectl('wait', '--for=jsonpath={.status.assignedIPv4}=1', 'ipaddresspool/lan', 'ipaddresspool/apps')
  await hasAllRoutes(120)
  await dryRun(Object.values(files).join(''))
})

test('two advertisements get another local preference', async () => {
  const changed = advertisements(180, 'lan, apps')
  await assert.rejects(apply(changed), /2\. delete second; .*2\. delete first; /s)
  await follow('docs/reference/bgp.md', 'Changing two advertisements together', { 'advertisements.yaml': changed })
  await hasAllRoutes(180)
})

test('without the sequence, the router sees a withdrawal', async () => {
  await kubectl('delete', 'bgpadvertisement/second')
  await until(async () => /Import withdraws: +1 /.test(await bird.ask('show protocols all node1')), 'a withdrawal')
})
