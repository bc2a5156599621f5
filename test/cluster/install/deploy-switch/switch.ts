/** `npm run deploy -- --switch`, and the commands that it prints. */
import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import { eventually } from '../../../framework/eventually.ts'
import { kubectl, node, plan, shell } from '../../../framework/kubernetes/cluster.ts'
import { assertPageShows } from '../../shared/shown-output.ts'
import { commandsAfter, deploy, mustDeploy } from '../deploy-command.ts'
import { runsOurs } from './pods.ts'
import { nameOf, SHOWN_SWITCH } from './table.ts'
import { servesNewService, underTraffic } from './traffic.ts'
import { LOG_LEVEL, type Upstream } from './upstream.ts'

const GUIDE = 'docs/guide/switch.md'

interface SwitchOptions {
  /** Further arguments of the command. */
  readonly args?: readonly string[]
  /** It runs between the switch and the way back, and gets the command's output. */
  readonly meanwhile?: (output: string) => Promise<unknown>
}

export async function switchAndUndo(t: TestContext, upstream: Upstream, options: SwitchOptions = {}): Promise<void> {
  const { args = [], meanwhile } = options
  const before = await upstream.installed()
  const names = await upstream.workloads('name')

  let output = ''
  const switchOver = async () => {
    output = await mustDeploy(t, '--switch', ...args)
    await upstream.rolledOut()
  }
  const limits = { losesOnlyAtMoves: upstream.row.source === 'chart' }
  await underTraffic(t, 'to ours', switchOver, limits)
  assert.doesNotMatch(output, /loses these|gets back/)
  if (nameOf(upstream.row) === nameOf(SHOWN_SWITCH!)) assertPageShows(GUIDE, 'npm run deploy -- --switch', output)
  await runsOurs(upstream)
  assert.equal((await upstream.workloads('name')).replace(/\n.*return-path/, ''), names)
  const speaker = await speakerSpec(upstream)
  assert.match(speaker, new RegExp(`--log-level=${LOG_LEVEL}`))
  assert.match(output, /^- start DaemonSet \S*return-path: .*NET_ADMIN/m)
  assert.match(speaker, /--keep-connections-port/)
  await eventually(async () => assert.match(await tablesOfNodes(), /metallb-keep-connections/))
  assert.equal(/"METALLB_BGP_TYPE","value":"(.*?)"/.exec(speaker)?.[1] ?? 'native', upstream.row.mode)
  await servesNewService(upstream)
  await meanwhile?.(output)

  // The command cannot know where the user's former manifests are.
  const undo = commandsAfter('To undo the switch', output).replace(/ metallb-[\w-]+\.yaml/, ` ${upstream.filesOf()}`)
  const goBack = async () => {
    await shell(undo)
    await upstream.rolledOut()
  }
  // The test gives upstream's frr-k8s quicker probes than ours has, so its Pods are replaced too. The speakers' rollout
  // can begin on the other node, which loses its routes when upstream's speaker starts there.
  await underTraffic(t, 'back', goBack, { ...limits, mayLoseRoute: upstream.row.mode === 'frr-k8s' })
  assert.equal(await upstream.installed(), before)
  assert.doesNotMatch(await tablesOfNodes(), /metallb/)
  await servesNewService(upstream)
}

/** A second run needs no `--switch`, and changes nothing. */
export async function runAgain(t: TestContext, upstream: Upstream): Promise<void> {
  const before = await specsOf(upstream)
  assert.match(await mustDeploy(t), /^Nothing to do/m)
  assert.equal(await specsOf(upstream), before)
}

/** Runs the command, which must stop before any change. Returns all that it has printed. */
export async function refusalOf(...args: string[]): Promise<string> {
  const versions = () => kubectl('get', 'deployments,daemonsets', '-A', '--output=jsonpath={..metadata.generation}')
  const before = await versions()
  const { code, stdout, stderr } = await deploy('--yes', ...args)
  assert.equal(code, 1, stdout + stderr)
  assert.match(stderr, /Nothing in the cluster was changed/)
  assert.equal(await versions(), before)
  return stdout + stderr
}

async function tablesOfNodes(): Promise<string> {
  const lists = await Promise.all(plan.nodes.map(({ name }) => node(name).exec(['nft', 'list', 'tables'])))
  return lists.map(({ stdout }) => stdout).join('')
}

const specsOf = (upstream: Upstream): Promise<string> => upstream.workloads('jsonpath={.items[*].spec}')

function speakerSpec(upstream: Upstream): Promise<string> {
  return upstream.workloads('jsonpath={..containers[?(@.name=="speaker")]}')
}
