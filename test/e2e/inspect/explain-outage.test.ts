/** `metallbctl explain` while the controller or a node does not work. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { metallbctl } from '../../framework/lab/commands.ts'
import { serveDemo, waitForSuccessor, whyNoLab } from '../../framework/lab/harness.ts'

const skip = whyNoLab() ?? false

describe('metallbctl explain in an outage', { skip }, () => {
  let lab: Lab
  let address: string
  let owner: string

  before(async () => {
    lab = await startLab({ name: 'exoutage', notReadyAfterMs: 1000 })
    ;({ address, owner } = await serveDemo(lab))
  })
  after(() => lab?.close())

  async function explain(service: string, ...flags: string[]): Promise<string> {
    return (await metallbctl(lab, ['explain', 'service', service, ...flags])).text
  }

  test('explain names a hanging controller as the reason for a missing address', async () => {
    lab.freeze('controller')
    await lab.apply(
      'apiVersion: v1\nkind: Service\nmetadata: { name: late, namespace: default }\n' +
        'spec: { type: LoadBalancer, ports: [{ port: 80 }] }\n',
    )
    const text = await waitFor(
      async () => {
        const output = await explain('late', '-n', 'default')
        return output.includes('Controller: not working') ? output : undefined
      },
      'the Lease to expire',
      60_000,
    )
    assert.match(text, /\nAddress: none, because the controller is not working: next would be /)
    await lab.heal()
    await waitFor(
      async () => /\nAddress: holds /.test(await explain('default/late')),
      'the controller to continue',
      30_000,
    )
  })

  test('without access to speakers, explain shows the new owner after a node failure from API objects', async () => {
    const dead = owner
    await lab.kill(dead)
    const newOwner = await waitForSuccessor(lab, address, dead, 30_000)
    await waitFor(async () => {
      const output = await explain('default/web', '--port', '1')
      return (
        output.includes(`\nLayer 2: announced from node ${newOwner}`) &&
        new RegExp(`\n {2}${dead} +does not `).test(output)
      )
    }, `explain to name only ${newOwner}`)
  })
})
