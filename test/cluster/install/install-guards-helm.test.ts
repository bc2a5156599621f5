/** The installer takes over upstream's chart on one full node, and the way back lasts. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { kubectl, shell } from '../../framework/kubernetes/cluster.ts'
import { needsUpstream } from '../../framework/upstream-files.ts'
import { fillNode, isFillerThere, removeFiller } from '../shared/full-node.ts'
import { commandsAfter, deploy, mustDeploy, prepareNodes } from './deploy-command.ts'
import { runsOurs } from './deploy-switch/pods.ts'
import { refusalOf } from './deploy-switch/switch.ts'
import { GUARDED_ROW } from './deploy-switch/table.ts'
import { Upstream } from './deploy-switch/upstream.ts'
import { isServed, serve } from './one-service.ts'

before(prepareNodes)

describe("upstream's chart", needsUpstream(), () => {
  const upstream = new Upstream({ ...GUARDED_ROW, source: 'chart' })
  let wayBack = ''
  let installed = ''

  before(async () => {
    await upstream.install()
    await serve(upstream)
    installed = await upstream.installed()
    await fillNode(10)
  })
  after(removeFiller)

  test('a request that does not fit stops the switch', async () => {
    const refusal = await refusalOf('--switch', '--set', 'speaker.resources.requests.cpu=50m')
    assert.match(refusal, /^error: \[room\] DaemonSet metallb-speaker requests 50m of CPU, and node1 has 10m/m)
  })

  test('the switch names an edit and resets it, evicts nobody, and a further run knows the way back', async t => {
    const edit = [{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value: '--log-level=debug' }]
    await kubectl('patch', 'daemonset/metallb-speaker', '--type=json', `--patch=${JSON.stringify(edit)}`)
    await upstream.rolledOut()
    const output = await mustDeploy(t, '--switch')
    assert.match(
      output,
      /^warning: DaemonSet metallb-speaker loses these edits.*\n {2}\S+args \(set by kubectl-patch\)\n\S/m,
    )
    assert.equal(output.match(/loses these edits/g)?.length, 1)
    await runsOurs(upstream)
    assert.equal(await isFillerThere(), true)

    wayBack = commandsAfter('To undo the switch', output)
    const resumed = await mustDeploy(t, '--switch')
    assert.equal(commandsAfter('To undo the switch', resumed), wayBack)
  })

  test('a preempted Pod fails the closing check', async () => {
    const { code, stdout, stderr } = await deploy('--yes', '--set', 'speaker.prioritize=true')
    assert.match(stdout, /^warning: DaemonSet metallb-speaker requests .* evict other Pods/m)
    assert.match(stderr, /Pod default\/filler was preempted/)
    assert.equal(code, 1)
  })

  test('changes of a pool start no root Pod, and the way back lasts through ten runs', async t => {
    const imports = () => kubectl('get', 'events', '--output=name').then(names => names.match(/image-import/g)?.length)
    const before = await imports()
    for (let run = 1; run <= 9; run++) await mustDeploy(t, '--addresses', `192.168.10.${180 + run}`)
    assert.equal(await imports(), before)
    await shell(wayBack)
    await upstream.rolledOut()
    assert.equal(await upstream.installed(), installed)
    await isServed()
  })
})
