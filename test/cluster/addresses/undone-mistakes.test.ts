/** A wrong range, or an edit of a Service, costs no address once it is undone. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { stringify } from 'yaml'
import { services } from '../../../src/api/index.ts'
import { LAST_IPS_ANNOTATION, POOL_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  configure,
  dir,
  kube,
  kubectl,
  metallbctl,
  reach,
  shell,
  whenWebhookAnswers,
} from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { poolYaml, resourceYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const RIGHT = '192.168.10.200-192.168.10.210'
const WRONG = '192.168.19.200-192.168.19.210'
const FIRST = { photos: '192.168.10.201', chat: '192.168.10.202' }

const inDefault = (...args: string[]) => kubectl(...args, '--namespace=default')
const read = (name: string) => kube.get(services, { namespace: 'default', name })
const eventsOf = (name: string) => inDefault('get', 'events', `--field-selector=involvedObject.name=${name}`)

function poolFile(range: string): string {
  const file = join(dir, 'pool.yaml')
  writeFileSync(file, poolYaml('lan', range))
  return file
}

/** Returns the output of kubectl, with the webhook's warnings. */
async function setRange(range: string): Promise<string> {
  await whenWebhookAnswers(() => kubectl('apply', '--dry-run=server', '-f', poolFile(range)))
  return shell(`kubectl apply -f ${poolFile(range)} 2>&1`)
}

/** An empty text stands for a pending Service. */
function expectAddresses(expected: Record<string, string>): Promise<void> {
  return eventually(async () => {
    for (const [name, address] of Object.entries(expected))
      assert.equal((await read(name)).status?.loadBalancer?.ingress?.[0]?.ip ?? '', address, name)
  })
}

before(async () => {
  await install('native')
  await configure(poolYaml('lan', RIGHT) + resourceYaml('L2Advertisement', 'all') + webServers('web'))
  for (const name of ['gone', ...Object.keys(FIRST)]) {
    await apply(serviceYaml(name, 'web'))
    await addressesOf(name)
  }
  await inDefault('delete', 'service/gone')
})

describe('a pool with a gap', () => {
  test('gives each Service its own address back after two wrong ranges, as plan says', async () => {
    assert.match(await setRange(WRONG), /Warning: .*takes addresses from 2 Services: default\/chat, default\/photos/)
    await eventually(async () => assert.match((await addressesOf('chat')).join(), /^192\.168\.19\./))
    await setRange('192.168.18.200/32')
    await eventually(async () => assert.match(await inDefault('get', 'services'), /<pending>/))
    await setRange(WRONG)
    await eventually(async () => assert.doesNotMatch(await inDefault('get', 'services'), /<pending>|192\.168\.18\./))

    const { stdout } = await metallbctl('plan', '--live', '--with', poolFile(RIGHT))
    assert.match(stdout, /default\/chat +moves +addresses +192\.168\.19\.20\d -> 192\.168\.10\.202/)
    await setRange(RIGHT)
    await expectAddresses(FIRST)
    for (const address of Object.values(FIRST)) await reach(address)
  })

  test('does not take a Service back from another pool, but event and explain say how', async () => {
    await apply(poolYaml('another', '192.168.10.220/32'))
    await setRange('192.168.10.200-192.168.10.201')
    await expectAddresses({ chat: '192.168.10.220' })
    await setRange(RIGHT)
    const annotation = `metallb.io/loadBalancerIPs: ${FIRST.chat}`
    await eventually(async () => assert.ok((await eventsOf('chat')).includes(annotation)))
    assert.ok(
      (await metallbctl('explain', 'service', 'default/chat')).stdout.replaceAll(/\s+/g, ' ').includes(annotation),
    )
    await expectAddresses({ chat: '192.168.10.220' })

    await inDefault('annotate', 'service/chat', annotation.replace(': ', '='))
    await expectAddresses(FIRST)
    await kubectl('delete', 'ipaddresspool/another')
  })
})

describe('Services of a second pool', () => {
  const office = (...ranges: string[]) => poolYaml('office', ranges)
  const [V4, V6] = ['192.168.20.10-192.168.20.19', '2001:db8::10-2001:db8::19']
  const hasAddresses = (...expected: string[]) =>
    eventually(async () => assert.deepEqual(await addressesOf('app'), expected))

  after(async () => {
    await inDefault('delete', 'service/app')
    await kubectl('delete', 'ipaddresspool/office')
  })

  test('wait for it if a backup brings them first', async () => {
    const records = `${POOL_ANNOTATION}: office, ${LAST_IPS_ANNOTATION}: "default/app=192.168.20.14,2001:db8::14"`
    await apply(serviceYaml('app', 'web', 'ipFamilyPolicy: PreferDualStack', `annotations: { ${records} }`))
    await eventually(async () => assert.match(await eventsOf('app'), /WaitingForPool/))
    await configure(office(V4, V6))
    await hasAddresses('192.168.20.14', '2001:db8::14')
  })

  test('get their addresses back when a request for another pool is undone', async () => {
    const request = (pool: string) =>
      inDefault('annotate', '--overwrite', 'service/app', `metallb.io/address-pool=${pool}`)
    await request('lan')
    await hasAddresses('192.168.10.200')
    await request('office')
    await hasAddresses('192.168.20.14', '2001:db8::14')
  })

  test('list a new IPv4 address first, where the old one was', async () => {
    await configure(office('192.168.20.30-192.168.20.39', V6))
    await hasAddresses('192.168.20.30', '2001:db8::14')
  })
})

describe('an ingress that shares its address with DNS', () => {
  const SHARED = '192.168.10.200'

  function sharer(name: string, port: number, externalTrafficPolicy = 'Cluster'): string {
    return stringify({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name, namespace: 'default', annotations: { 'metallb.io/allow-shared-ip': 'home' } },
      spec: {
        type: 'LoadBalancer',
        externalTrafficPolicy,
        selector: { app: 'web' },
        ports: [{ port, targetPort: 8080 }],
      },
    })
  }

  before(async () => {
    await apply(sharer('ingress', 443))
    await addressesOf('ingress')
    await apply(sharer('dns', 80))
    await expectAddresses({ ingress: SHARED, dns: SHARED })
  })

  test('gets the address back if a colliding port is undone', async () => {
    await apply(sharer('ingress', 80))
    await expectAddresses({ ingress: '', dns: SHARED })
    await apply(sharer('ingress', 443))
    await expectAddresses({ ingress: SHARED, dns: SHARED })
  })

  test('moves when it gets policy Local, and DNS is not touched', async () => {
    const { resourceVersion } = (await read('dns')).metadata
    await apply(sharer('ingress', 443, 'Local'))
    await expectAddresses({ ingress: '', dns: SHARED })
    await reach(SHARED)
    assert.deepEqual(await addressesOf('ingress'), ['192.168.10.203'])
    assert.equal((await read('dns')).metadata.resourceVersion, resourceVersion)
  })
})
