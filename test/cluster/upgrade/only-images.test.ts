/** Upstream's manifest with our images: `metallbctl` names the permission that is missing, and blames nothing else. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { eventually } from '../../framework/eventually.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  kubectl,
  metallbctl,
  NAMESPACE,
  plan,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { commandsOf, startRouter } from '../../framework/kubernetes/installation.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { needsUpstream, needsUpstreamRelease, readUpstream, withOurImages } from '../../framework/upstream-files.ts'
import { layer2Yaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const ROUTED = '203.0.113.1'
const GRANT = commandsOf('docs/guide/switch.md', 'Replace only the images')[0]!.trim()
const COMMANDS = ['status', 'diagnose service default/web', 'diagnose service default/routed', 'diagnose node node1']
const OLD_LEASE = `
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: { name: metallb-controller, namespace: ${NAMESPACE} }
spec: { holderIdentity: controller-gone, leaseDurationSeconds: 15, renewTime: '2020-01-01T00:00:00.000000Z' }`

/** Checks the exit code, and returns the output as one line. */
async function outputOf(command: string, exitCode: number): Promise<string> {
  const { code, stdout, stderr } = await metallbctl(...command.split(' '))
  assert.equal(code, exitCode, stdout + stderr)
  return stdout.replace(/\s+/g, ' ')
}

describe("upstream's manifest with our images", needsUpstream(), () => {
  let frr: Frr

  before(async () => {
    await emptyCluster()
    await apply(withOurImages(readUpstream('metallb-native.yaml')))
    await rolledOut()
    frr = await startRouter()
    await Load.start()
    await apply(BGP_GUIDE + serviceYaml('routed', 'web', `loadBalancerIP: ${ROUTED}`))
    await reach(ROUTED)
  })
  after(() => frr?.stop())

  for (const command of COMMANDS)
    test(`${command} names the permission and the guide's command`, async () => {
      const output = await outputOf(command, 2)
      assert.match(output, /may not create tokenreviews/)
      assert.ok(output.includes(GRANT), output)
      assert.doesNotMatch(output, /(reach|from) the API server/)
    })

  test('after that command nothing is unknown', async () => {
    await shell(GRANT)
    for (const command of COMMANDS) await eventually(async () => void (await outputOf(command, 0)))
  })

  test('a Lease that is left over is only a note', async () => {
    await apply(OLD_LEASE)
    assert.match(await outputOf('status', 0), /Lease metallb-controller is left over/)
    await outputOf('diagnose service default/web', 0)
  })
})

describe("the manifest of upstream's 0.14 with our images", needsUpstreamRelease('0.14.9'), () => {
  before(async () => {
    await emptyCluster()
    await apply(withOurImages(readUpstream('metallb-native.yaml', '0.14.9')))
    await rolledOut()
    await configure(layer2Yaml('lan', '192.168.10.200-192.168.10.210') + serviceYaml('web', 'web') + webServers('web'))
    await reach((await addressesOf('web'))[0]!)
  })

  test('diagnose does not take the kinds that it lacks for a lost API server', async () => {
    // A speaker first makes sure that the refusal lasts. It falls back for two kinds and for the watch of Pods.
    const fallbacks = async () => {
      const logs = await kubectl('logs', '--selector=component=speaker', '--tail=-1')
      return logs.split('\n').filter(line => /"fallback":true.*"op":"watch"/.test(line)).length
    }
    await until(async () => (await fallbacks()) >= 3 * plan.nodes.length, 'the speakers to work without them')
    const output = await outputOf('diagnose service default/web', 2)
    assert.match(output, /cannot be queried/)
    assert.doesNotMatch(output, /learns of no changes|list or watch failed/)
  })
})
