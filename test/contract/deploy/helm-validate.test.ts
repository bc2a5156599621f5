/** `metallbctl` reads values as Helm and the chart do. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { describe, test } from 'node:test'
import { parse } from 'yaml'
import { isOurs } from '../../../src/api/index.ts'
import { verdictText } from '../../../src/apps/cli/validate/print.ts'
import { parseObjects } from '../../../src/inspect/files/index.ts'
import { check } from '../../../src/inspect/validate/index.ts'
import { helmMissing, merged, template, valueAt } from '../../framework/deploy/helm.ts'

const verdictOn = (text: string) =>
  check(parseObjects(text, 'in.yaml'), { namespace: 'metallb-system', mode: 'native' })
const objectsIn = (text: string) =>
  new Set(
    parseObjects(text, 'in.yaml')
      .map(({ object }) => object)
      .filter(isOurs),
  )

describe('values and the rendered chart', { skip: helmMissing(), concurrency: 2 }, () => {
  const addresses = ['192.0.2.0/28']

  test('both give the same objects and the same verdict', async () => {
    const [, guide] = /```yaml\n(.*?)```/s.exec(readFileSync('docs/guide/gitops.md', 'utf8'))!
    const configuration = {
      l2Advertisements: { all: { labels: { rack: 1 }, annotations: { checked: true, site: 'Zürich' } } },
      bgpPeers: { router: { spec: { passwordSecret: { name: 'elsewhere' } } } },
    }
    const values = merged(parse(guide!), { addresses, configuration })
    const { stdout } = await template(values)
    assert.equal(objectsIn(stdout).size, 10)
    assert.deepEqual(objectsIn(stdout), objectsIn(JSON.stringify(values)))
    assert.equal(verdictText(verdictOn(stdout)), verdictText(verdictOn(JSON.stringify(values))))
  })

  for (const entry of [null, false])
    test(`both drop the advertisement of addresses if its entry is ${entry}`, async () => {
      const values = { addresses, configuration: { l2Advertisements: { default: entry } } }
      const objects = objectsIn((await template(values)).stdout)
      assert.deepEqual(
        [...objects].map(({ kind }) => kind),
        ['IPAddressPool'],
      )
      assert.deepEqual(objectsIn(JSON.stringify(values)), objects)
      assert.equal(verdictOn(JSON.stringify(values)).valid, true)
    })

  test('an error does not show the line of the Secret', async () => {
    const { stdout } = await template(valueAt('configuration.bgpPeers.a.spec.password', 'secret'))
    const lines = verdictOn(stdout).problems.map(({ place }) => place?.text)
    assert.deepEqual(new Set(lines), new Set(['']))
  })

  for (const values of [
    { addresses: addresses[0] },
    { addresses, configuration: { l2Advertisements: { default: {} } } },
    { addresses, configuration: { l2Advertisements: { default: true } } },
    { configuration: { l2Advertisements: { lan: false } } },
    { configuration: [] },
    { configuration: { pools: {} } },
    { configuration: { ipAddressPools: [{ name: 'lan' }] } },
    { configuration: { l2Advertisements: { lan: true } } },
    { configuration: { l2Advertisements: { lan: { spec: null } } } },
    { configuration: { l2Advertisements: { lan: { interfaces: ['eth0'] } } } },
    { configuration: { l2Advertisements: { ['a'.repeat(64)]: {} } } },
  ])
    test(`Helm and validate refuse ${JSON.stringify(values)}`, async () => {
      assert.notEqual((await template(values)).code, 0)
      assert.equal(verdictOn(JSON.stringify(values)).valid, false)
    })
})
