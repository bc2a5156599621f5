/** Layer 2 with selected interfaces that fail, with `--hold-down`, and with the commands that move addresses. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { BACK_ENDS, DEMO_MANIFEST, type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { metallbctl, sh } from '../../framework/lab/commands.ts'
import { addressOf, podsReady, serveDemo, whyNoLab } from '../../framework/lab/harness.ts'

const skip = whyNoLab() ?? false

describe('an L2Advertisement that selects an interface', { skip }, () => {
  let lab: Lab
  let address: string
  /** The owner while all links work. */
  let first: string
  const macs = new Map<string, string>()

  /** A second network with a link `svc0` of each node. Speakers still reach each other over the LAN. */
  async function addServiceNetwork(): Promise<void> {
    await sh(lab.client, 'ip link add svc type bridge')
    await sh(lab.client, 'ip address add 192.168.20.2/24 dev svc')
    await sh(lab.client, 'ip link set svc up')
    for (const [index, { name }] of lab.plan.nodes.entries()) {
      const mac = `02:00:00:00:20:0${index + 1}`
      const peer = `peer name ${name} netns ${lab.netns('client')}`
      await sh(lab.node(name), `ip link add svc0 address ${mac} type veth ${peer}`)
      await sh(lab.node(name), 'ip link set svc0 up')
      await sh(lab.client, `ip link set ${name} master svc up`)
      macs.set(mac, name)
    }
  }

  async function owner(): Promise<string | undefined> {
    const { stdout } = await lab.client.exec(['arping', '-r', '-C', '1', '-w', '0.05', '-i', 'svc', address])
    return macs.get(stdout.trim())
  }

  before(async () => {
    lab = await startLab({ name: 'electifs', notReadyAfterMs: 1000 })
    const served = await serveDemo(lab)
    address = served.address
    first = served.owner
    await addServiceNetwork()
    await lab.apply(DEMO_MANIFEST.replace('ipAddressPools: [lan]', 'ipAddressPools: [lan], interfaces: [svc0]'))
    await waitFor(async () => (await lab.owner(address)) === undefined, 'no answer on the LAN')
    // The new links become usable one after another, so another node may answer for a moment.
    await waitFor(async () => (await owner()) === first, `${first} to answer on svc0`)
  })
  after(() => lab?.close())

  test('another node takes over while the selected interface of the owner has no link', async t => {
    const cutAt = Date.now()
    await sh(lab.client, `ip link set ${first} down`)
    const newOwner = async () => {
      const node = await owner()
      return node === first ? undefined : node
    }
    await waitFor(newOwner, 'another node to answer')
    t.diagnostic(`another node answered after ${Date.now() - cutAt} ms`)
    const withdrawn = /"event":"serviceWithdrawn".*"reason":"notOwner"/
    await waitFor(() => withdrawn.test(lab.logs(`speaker-${first}`)), `${first} to withdraw the address`)
    assert.doesNotMatch(lab.logs(`speaker-${first}`), /NodeLeave/, 'the speaker remains a member')
    await sh(lab.client, `ip link set ${first} up`)
    await waitFor(async () => (await owner()) === first, `${first} to answer again`, 30_000)
  })

  test('if the interface is down on all nodes, the elected node logs a warning', async () => {
    const warning = /"IPAdvertisement":\{"interfaces":\["svc0"\]\}.*"localIfs":\[.*"svc0"/g
    const warnings = () => lab.logs(`speaker-${first}`).match(warning)?.length ?? 0
    const before = warnings() // one where the interface had no carrier when the lab started
    for (const { name } of lab.plan.nodes) await sh(lab.client, `ip link set ${name} down`)
    await waitFor(() => warnings() > before, 'the warning')
    assert.equal(await owner(), undefined)
  })
})

for (const holdDown of ['0', '4s'])
  describe(`a killed node returns with --hold-down=${holdDown}`, { skip }, () => {
    let lab: Lab
    let address: string

    before(async () => {
      lab = await startLab({ name: 'electhold', notReadyAfterMs: 1000, speakerFlags: [`--hold-down=${holdDown}`] })
      await lab.apply(DEMO_MANIFEST)
      await podsReady(lab, BACK_ENDS)
      address = await addressOf(lab)
    })
    after(() => lab?.close())

    test('it takes its address back after the hold-down period', async () => {
      const first = await waitFor(() => lab.owner(address), 'an owner')
      const log = () => lab.logs(`speaker-${first}`)
      if (holdDown !== '0')
        await waitFor(() => log().includes('"settled":true'), 'the hold-down period after the start to end')
      await lab.kill(first)
      const other = async () => {
        const node = await lab.owner(address)
        return node === first ? undefined : node
      }
      const newOwner = await waitFor(other, 'another owner')
      await lab.heal() // resolves when its speaker is ready
      if (holdDown !== '0') {
        const isOver = () => /"held":true.*"held":false,.*"settled":true/s.test(log())
        await waitFor(() => log().includes('"held":true'), `${first} to be held`)
        const meanwhile = await lab.owner(address)
        if (!isOver()) assert.equal(meanwhile, newOwner) // on a busy machine the period may end before the check
        await waitFor(isOver, `the hold-down period of ${first} to end`)
      }
      await waitFor(async () => (await lab.owner(address)) === first, `${first} to own it again`)
      assert.equal(/"held":true/.test(log()), holdDown !== '0')
    })
  })

describe('metallbctl drain, undrain and move', { skip }, () => {
  let lab: Lab
  before(async () => {
    lab = await startLab({ name: 'electdrain', notReadyAfterMs: 1000 })
  })
  after(() => lab?.close())

  test('when a command returns, the node that it names answers', async () => {
    const { address, owner: first } = await serveDemo(lab)
    /** Returns the node to which the command says the address moves. */
    const moved = async (...args: string[]) => {
      const { code, text } = await metallbctl(lab, [...args, '--timeout', '30s'])
      assert.equal(code, 0, text)
      assert.doesNotMatch(text, /warning/)
      const [, target] = /default\/web .* -> (\S+)/.exec(text) ?? assert.fail(text)
      assert.equal(await lab.owner(address), target, text)
      return target!
    }
    const second = await moved('drain', first)
    assert.notEqual(second, first)
    const refused = await metallbctl(lab, ['move', 'service', 'default/web', '--to', first, '--timeout', '30s'])
    assert.equal(refused.code, 1)
    assert.match(refused.text, /cannot announce it: .* is labelled metallb.io\/drain/)
    assert.equal(await moved('undrain', first), first)
    assert.equal(await moved('move', 'service', 'default/web', '--to', second), second)
    assert.equal(await moved('move', 'service', 'default/web', '--clear'), first)
  })
})
