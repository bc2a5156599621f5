/** `metallbctl explain` shows the decisions of the speakers: owner, minority partition, and refused configuration. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { DEMO_MANIFEST, type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { metallbctl } from '../../framework/lab/commands.ts'
import { serveDemo, whyNoLab } from '../../framework/lab/harness.ts'

const skip = whyNoLab() ?? false

interface Row {
  readonly node: string
  readonly announces: boolean
  readonly by: string
  readonly reasons: readonly { code: string }[]
}

interface Explanation {
  readonly layer2: { readonly nodes: readonly Row[] }
  readonly assumptions: readonly string[]
}

describe('metallbctl explain with --require-majority', { skip }, () => {
  let lab: Lab
  let address: string
  let owner: string
  let kubeconfig: string
  const names = () => lab.plan.nodes.map(({ name }) => name)

  before(async () => {
    lab = await startLab({ name: 'exexplain', notReadyAfterMs: 1000, speakerFlags: ['--require-majority'] })
    ;({ address, owner } = await serveDemo(lab))
    kubeconfig = lab.kubeconfig
  })
  after(() => lab?.close())

  const explain = async (...args: string[]) =>
    (await metallbctl({ kubeconfig }, ['explain', 'service', 'default/web', ...args])).text
  const explanation = async (): Promise<Explanation> => JSON.parse(await explain('-o', 'json'))
  const rows = ({ layer2 }: Explanation) =>
    layer2.nodes.map(({ node, announces, by, reasons }) => [node, announces, by, ...reasons.map(({ code }) => code)])
  const others = () => names().filter(name => name !== owner)

  test('explain shows the decision of each speaker', async () => {
    const row = (node: string) =>
      node === owner ? [node, true, 'speaker', 'owner'] : [node, false, 'speaker', 'notOwner', 'electionLost']
    await waitFor(async () => {
      owner = (await lab.owner(address)) ?? owner // the owner may change until all speakers have joined
      return isDeepStrictEqual(rows(await explanation()), names().map(row))
    }, 'one owner and two nodes that lost the election')
  })

  test('explain reaches all speakers with a kubeconfig that impersonates a user', async t => {
    kubeconfig = join(lab.dir, 'impersonating')
    t.after(() => {
      kubeconfig = lab.kubeconfig
    })
    const text = readFileSync(lab.kubeconfig, 'utf8')
    writeFileSync(kubeconfig, text.replace(/^( *)token:/m, '$1as: admin\n$1as-groups: [system:masters]\n$1token:'))
    assert.deepEqual(
      rows(await explanation()).map(([, , by]) => by),
      names().map(() => 'speaker'),
    )
  })

  test('explain shows that a node is in a minority partition', async () => {
    const [first, second] = others() as [string, string]
    await lab.partition([
      [owner, 'client'],
      [first, second, 'router'],
    ])
    const alone = await waitFor(async () => {
      const current = await explanation()
      const row = current.layer2.nodes.find(({ node }) => node === owner)!
      return row.reasons[0]!.code === 'minorityPartition' ? current : undefined
    }, `${owner} to be in a minority`)
    assert.deepEqual(
      rows(alone).find(([node]) => node === owner),
      [owner, false, 'speaker', 'minorityPartition'],
    )
    await waitFor(async () => {
      const newOwner = (await explanation()).layer2.nodes.find(({ announces }) => announces)
      return newOwner?.by === 'speaker' && newOwner.node !== owner
    }, 'a node of the majority to announce')
    await lab.heal()
  })

  test('explain shows an unreachable speaker by the decisions of the others', async () => {
    const [cut] = others() as [string]
    await lab.cut(cut, ['mgmt', 'lan'])
    const text = await waitFor(async () => {
      const output = await explain()
      return /notOwner: .*memberMissing/.test(output) ? output : undefined
    }, `the other speakers to drop ${cut}`)
    assert.match(text, new RegExp(`no answer from the speaker on ${cut}: .*no answer within`))
    await lab.heal()
  })

  test('explain shows which configuration is in force while the current one is refused', async () => {
    await waitFor(async () => (await lab.owner(address)) === owner, `${owner} to answer again`, 15_000)
    await lab.kubectl(['delete', 'validatingwebhookconfigurations', 'metallb-webhook-configuration'])
    const overlapping = DEMO_MANIFEST.split('---')[0]!.replace('name: lan', 'name: twin')
    await lab.apply(overlapping)
    const headings = [`speaker-${names().join(', speaker-')}: the last valid one is of`, 'controller:']
    const text = await waitFor(async () => {
      const output = await explain()
      const isRefused = headings.every(heading => output.includes(`Configuration of ${heading}`))
      // The speaker that was cut off can still be joining the others.
      return isRefused && output.includes(`Layer 2: announced from node ${owner}\n`) && output
    }, `all daemons to refuse the configuration, and only ${owner} to announce`)
    assert.match(text, /the configuration is not valid, so the last valid one stays in force:\n.*twin.*overlaps/)
    assert.match(
      text,
      new RegExp(
        String.raw`the last valid one is of 20.*Z\n {2}changed since: IPAddressPool metallb-system\/twin added` +
          String.raw`\n {2}refused: .*twin`,
      ),
    )
    assert.match(text, /Configuration of controller: not the newest one, since 20.*\n {2}refused: .*twin/)
    const events = async () => {
      const path = 'jsonpath={range .items[?(@.reason=="configRejected")]}{.involvedObject.name}: {.message}{end}'
      return (await lab.kubectl(['get', 'events', '-n', 'metallb-system', '-o', path])).stdout
    }
    await waitFor(async () => /^twin: the last valid .* overlaps/.test(await events()), 'the event on the pool', 20_000)
  })
})
