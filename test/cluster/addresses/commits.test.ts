/** The workflow of the examples stops five harmful commits, and each then does to the cluster what `plan` has said. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import type { ServiceJson } from '../../../src/apps/cli/plan/print.ts'
import type { Host } from '../../../src/lab/index.ts'
import { runWorkflow } from '../../framework/deploy/pull-request.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  dir,
  kubeconfigFlag,
  kubectl,
  metallbctl,
  mustRunMetallbctl,
  owner,
  plan,
  rolledOut,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { Bird } from '../../framework/routers/bird.ts'
import { buildBirdConfig } from '../../framework/routers/bird-config.ts'
import { until } from '../../framework/until.ts'
import {
  fromPool,
  layer2Yaml,
  peerYaml,
  poolYaml,
  resourceYaml,
  serviceYaml,
  webServers,
} from '../../framework/workloads/index.ts'

const SERVICES = {
  dual: serviceYaml('dual', 'web', 'ipFamilyPolicy: RequireDualStack', fromPool('lan')),
  team: serviceYaml('team', 'web', '', fromPool('team')),
  first: serviceYaml('first', 'web', '', fromPool('public')),
  second: serviceYaml('second', 'web', '', fromPool('public')),
}

const peers = (spec = '') => peerYaml('a', plan.router.address, spec) + peerYaml('b', plan.client.address, spec)

/** The files of the repository. */
const MAIN = {
  lan: poolYaml('lan', ['192.168.10.200/30', 'fd00:192:168:10::200/126']),
  lanAdvertisement: resourceYaml('L2Advertisement', 'lan', 'ipAddressPools: [lan]'),
  team: layer2Yaml('team', '192.168.10.220/30'),
  public: poolYaml('public', '203.0.113.0/29'),
  publicAdvertisement: resourceYaml('BGPAdvertisement', 'public', 'ipAddressPools: [public]'),
  peers: peers(),
}
type Commit = Partial<typeof MAIN>

const repository = join(dir, 'repository')
const folder = join(repository, 'metallb')

function birdOn({ netns, address }: Host): Bird {
  const session = { name: 'speaker', local: `${address} as 64513`, neighbor: `${plan.nodes[0]!.address} as 64512` }
  return new Bird({ netns, config: buildBirdConfig({ routerId: address, sessions: [session] }) })
}
const routers = { a: birdOn(router), b: birdOn(client) }

let reader: string
/** From `connections`, after the last merge. A session that resets late is thus noticed in the next one. */
let ports: Record<string, string>

function checkOut(commit: Commit): void {
  for (const [name, text] of Object.entries({ ...MAIN, ...commit })) writeFileSync(join(folder, `${name}.yaml`), text)
}

/** As a GitOps tool does it, with pruning. */
function merge(): Promise<string> {
  const kinds = ['IPAddressPool', 'L2Advertisement', 'BGPAdvertisement'].map(kind => `metallb.io/v1beta1/${kind}`)
  return kubectl('apply', '-f', folder, '--prune', '--all', ...kinds.map(kind => `--prune-allowlist=${kind}`))
}

async function planned(): Promise<{ services: ServiceJson[]; sessions: { peer: string }[] }> {
  return JSON.parse(await mustRunMetallbctl('plan', '--live', '--with', folder, '--prune', '-o', 'json', reader))
}

/** The speaker's port in each router's connection, which a new session changes. */
async function connections(): Promise<Record<string, string>> {
  const portOn = async (host: Host) => {
    const { stdout } = await host.exec(['ss', '-Htn', 'state', 'established', 'sport', '=', ':179'])
    return /\d+$/.exec(stdout.trim())?.[0] ?? assert.fail(`${host.name} has no session`)
  }
  return { a: await portOn(router), b: await portOn(client) }
}

async function mergeAsPlanned(): Promise<void> {
  const { services, sessions } = await planned()
  await merge()
  const announcements = services.flatMap(service => service.announcements)
  await eventually(async () => {
    for (const { name, addresses } of services) {
      const ips = await kubectl(
        'get',
        'service',
        name,
        '-n=default',
        '-o=jsonpath={.status.loadBalancer.ingress[*].ip}',
      )
      assert.equal(ips, addresses.join(' '), name)
    }
    for (const [name, bird] of Object.entries(routers)) {
      const routes = announcements.flatMap(one => ('peers' in one && one.peers.includes(name) ? one.prefix : []))
      assert.deepEqual((await bird.prefixes('ipv4')).sort(), routes.sort(), `the routes of ${name}`)
    }
    for (const address of services.flatMap(({ addresses }) => addresses).filter(ip => !ip.startsWith('203.'))) {
      const answered = announcements.find(one => one.protocol === 'layer2' && one.address === address)
      assert.equal(await owner(address), answered?.node, address)
    }
    const reset = Object.entries(await connections()).filter(([name, port]) => port !== ports[name])
    assert.deepEqual(
      reset.map(([name]) => name),
      sessions.map(({ peer }) => peer),
    )
  })
  ports = await connections()
}

const hasAllRoutes = () =>
  eventually(async () => {
    for (const bird of Object.values(routers)) assert.equal((await bird.prefixes('ipv4')).length, 2)
  })

const workflow = () => runWorkflow(repository, readFileSync(reader.replace('--kubeconfig=', ''), 'utf8'))

before(async () => {
  await install('native')
  const grace = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: '--pool-return-grace=1s' }]
  await kubectl('patch', 'deployment/controller', '--type=json', `--patch=${JSON.stringify(grace)}`)
  await rolledOut()
  await Promise.all(Object.values(routers).map(bird => bird.start()))
  await apply(/## Permissions.*?```yaml\n(.*?)```/s.exec(readFileSync('docs/reference/metallbctl.md', 'utf8'))![1]!)
  await kubectl('create', 'clusterrolebinding', 'metallb-pipeline', '--clusterrole=metallb-status', '--user=pipeline')
  reader = await kubeconfigFlag(admin => ({ ...admin, as: 'pipeline' }))
  mkdirSync(folder, { recursive: true })
  await configure(Object.values(MAIN).join('') + webServers('web'))
  for (const [name, service] of Object.entries(SERVICES)) {
    await apply(service)
    await addressesOf(name)
  }
  await hasAllRoutes()
  ports = await connections()
})
after(() => Promise.all(Object.values(routers).map(bird => bird.stop())))

test('a commit that widens a pool and changes a timer passes, and disturbs nothing', async () => {
  checkOut({ public: poolYaml('public', '203.0.113.0/28'), peers: peers('connectTime: 5s') })
  const { failedStep, output } = await workflow()
  assert.equal(failedStep, undefined, output)
  await mergeAsPlanned()
})

const HARMFUL: [what: string, commit: Commit, reason: RegExp][] = [
  [
    "removes a team's pool and advertisement",
    { team: '' },
    /default\/team would lose its address: 192\.168\.10\.220 -> none \(.*in no pool/,
  ],
  [
    'replaces an L2Advertisement by a BGPAdvertisement',
    { lanAdvertisement: resourceYaml('BGPAdvertisement', 'lan', 'ipAddressPools: [lan]') },
    /default\/dual would lose the last announcement of fd00:192:168:10::200 \(.*IPv6/,
  ],
  [
    'misspells a pool in an advertisement',
    { publicAdvertisement: resourceYaml('BGPAdvertisement', 'public', 'ipAddressPools: [pubic]') },
    /default\/first would lose the last announcement of 203\.0\.113\.0 \(.*or BGPAdvertisement selects pool public/,
  ],
  [
    'shrinks a pool',
    { public: poolYaml('public', '203.0.113.4/30') },
    /default\/first would lose its address: 203\.0\.113\.0 -> 203\.0\.113\.4.*\n.*default\/second would lose its/,
  ],
  [
    'changes the hold time of both peers',
    { peers: peers('holdTime: 30s') },
    /BGPPeer a on node1 would reset, .*hold time.*\n.*BGPPeer b on node1 would reset/,
  ],
]
for (const [what, commit, reason] of HARMFUL)
  test(`a commit that ${what} is stopped, and does what was planned, as does its revert`, async () => {
    checkOut(commit)
    const { code, stdout } = await metallbctl('plan', '--live', '--with', folder, '--prune', '--strict', reader)
    assert.match(stdout, reason)
    assert.equal(code, 1)
    assert.notEqual((await workflow()).failedStep, undefined)
    await mergeAsPlanned()
    checkOut({})
    await mergeAsPlanned()
  })

test('while one router is down, the other keeps its routes, and status reports what the guide says', async () => {
  await routers.a.ask('disable', 'speaker')
  const stdout = await until(async () => {
    const { code, stdout } = await metallbctl('status')
    return code === 1 && stdout
  }, 'status to fail')
  assert.match(stdout, /1\/2 established/)
  assert.match(stdout, /with BGPPeer a .* is down/)
  assert.match(stdout, /✓ Services +4\/4 announced/)
  assert.equal((await routers.b.prefixes('ipv4')).length, 2)
  await routers.a.ask('enable', 'speaker')
  await hasAllRoutes()
  await mustRunMetallbctl('status', '--wait')
  assert.equal((await connections()).b, ports.b)
})
