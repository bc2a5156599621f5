/** Speakers behind a firewall that was made for upstream, and that rejects everything else. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, SERVICE_RANGE, SERVICE_RANGE6, startLab, waitFor } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import { startUpstreamFirewall } from '../../framework/faults/upstream-firewall.ts'
import { metallbctl } from '../../framework/lab/commands.ts'
import { addressesOf, podsReady, sendsTo, waitForOwner, whyNoLab } from '../../framework/lab/harness.ts'
import { noneBreaks, openBehindRouter } from '../../framework/traffic/connections/index.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const MANIFEST = [
  layer2Yaml('lan', [SERVICE_RANGE, SERVICE_RANGE6]),
  podYaml('web', 'web', 'node1'),
  serviceYaml('web', 'web', 'ipFamilyPolicy: RequireDualStack'),
].join('')

describe("behind upstream's firewall", { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  let addresses: string[]
  let owner: string

  before(async () => {
    lab = await startLab({ name: 'firewall', speakerFlags: ['--avoid-dead-nodes-port=7949'] })
    await startUpstreamFirewall(lab.plan, { verdict: 'reject' })
    await Promise.all(lab.plan.nodes.map(({ name }) => lab.restartSpeaker(name)))
    await lab.apply(MANIFEST)
    await podsReady(lab, ['web'])
    addresses = await addressesOf(lab, 'web')
    owner = await waitForOwner(lab, addresses[0]!)
  })
  after(() => lab?.close())

  const logOf = (node: string) => lab.logs(`speaker-${node}`)
  const timesLogged = (text: string) =>
    lab.plan.nodes
      .map(({ name }) => logOf(name))
      .join()
      .split(text).length - 1

  test('status and the log name the ports, and what is lost without them', () =>
    eventually(async () => {
      const status = (await metallbctl(lab, ['status'])).stdout.replace(/\s+/g, ' ')
      for (const text of [status, logOf(owner)]) {
        assert.match(text, /no answer to TCP 10250 or 10256 from running nodes, so avoiding dead nodes cannot work/)
        assert.match(text, /allow ping between the nodes/)
        assert.doesNotMatch(text, /UDP 7947/)
      }
    }))

  test('no connection breaks when a speaker stalls until another one has taken over', async t => {
    const connections = await openBehindRouter(t, lab.plan, addresses)
    const announced = timesLogged('serviceAnnounced')
    lab.freeze(`speaker-${owner}`)
    await waitFor(() => timesLogged('serviceAnnounced') > announced, 'a takeover')
    await noneBreaks(connections).finally(() => lab.heal())
    await waitFor(async () => (await lab.owner(addresses[0]!)) === owner, `${owner} to answer again`)
    await noneBreaks(connections)
  })

  test('clients leave a node whose speaker stays away, and the node does not count as failed', async () => {
    lab.freeze(`speaker-${owner}`)
    await waitFor(async () => !(await sendsTo(lab.router, addresses[0]!, lab.node(owner))), 'the router to move')
    await waitFor(() => timesLogged('"reason":"unproven"') > 0, 'the reason')
    assert.equal(timesLogged('"reason":"unreachable"'), 0)
  })
})
