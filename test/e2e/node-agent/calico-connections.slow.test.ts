/** Open connections with the options for high availability, beside an imitation of Calico's eBPF data plane. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  AGENT_PROBLEMS_PATH,
  configurationStates,
  nodes,
  PROXY_REPLACEMENT_ANNOTATION,
  parseAgentProblems,
} from '../../../src/api/index.ts'
import { STABLE_MS } from '../../../src/control/controller/owners/index.ts'
import { SERVICE_RANGE, startLab, waitFor } from '../../../src/lab/index.ts'
import { CalicoEbpf } from '../../framework/lab/calico-ebpf.ts'
import { sh } from '../../framework/lab/commands.ts'
import { allAre, COUNT } from '../../framework/lab/keep-connections-lab.ts'
import { whyNoRoot } from '../../framework/skip.ts'
import { OpenConnections } from '../../framework/traffic/connections/index.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const ADDRESS = SERVICE_RANGE.split('-')[0]!
const ALL_STALLED = { alive: 0, broken: 0, hung: COUNT }
const CLOSE_PORT = `nft 'table inet wall { chain input { type filter hook input priority 0; udp dport 7948 drop; }; }'`

test("open connections beside Calico's eBPF data plane", { skip: whyNoRoot() }, async t => {
  const lab = await startLab({ name: 'calico', controllerFlags: ['--no-fail-back'] })
  t.after(() => lab.close())
  await lab.apply(podYaml('web', 'web', 'node1') + serviceYaml('web', 'web') + layer2Yaml('lan', SERVICE_RANGE))
  const owner = await waitFor(() => lab.owner(ADDRESS), 'an owner')
  await waitFor(() => lab.logs('controller').includes('ownerRecorded'), 'the record of the owner')
  await CalicoEbpf.install(lab)
  await lab.keepConnections.start(['--return-path=true'])
  await waitFor(async () => {
    const states = await lab.kube.list(configurationStates)
    const reports = states.filter(({ metadata }) => metadata.annotations?.[PROXY_REPLACEMENT_ANNOTATION])
    return reports.length === lab.plan.nodes.length
  }, 'the speakers to notice Calico')
  const open = await OpenConnections.open(lab.client, [ADDRESS], COUNT)
  t.after(() => open.close())

  /** calico-node sets this condition while it restarts. */
  async function setNetworkUnavailable(status: 'True' | 'False'): Promise<void> {
    const body = { status: { conditions: [{ type: 'NetworkUnavailable', status }] } }
    await lab.kube.patch(nodes, { name: owner }, { type: 'merge', body }, 'status')
    await waitFor(async () => {
      const current = await lab.owner(ADDRESS)
      return current !== undefined && (current === owner) === (status === 'False')
    }, 'the address to move')
  }

  async function problems(): Promise<string[]> {
    const json = await sh(lab.node(owner), `curl --noproxy '*' 127.0.0.1:17474${AGENT_PROBLEMS_PATH}`)
    return parseAgentProblems(json)!.map(({ feature, code }) => `${feature} ${code}`)
  }

  await t.test('the only problem is that the return path has no effect', async () => {
    assert.deepEqual(await problems(), ['returnPath ebpf'])
  })

  await t.test('a closed port is reported without a guess at the cause', async t => {
    await sh(lab.node(owner), CLOSE_PORT)
    t.after(() => sh(lab.node(owner), 'nft delete table inet wall'))
    await waitFor(async () => (await problems()).includes('keepConnections noPeer'), 'the problem')
    assert.doesNotMatch(lab.logs(`return-path-${owner}`), /firewall/)
  })

  await t.test('they go on while calico-node restarts', async () => {
    await setNetworkUnavailable('True')
    await allAre('alive', open)
  })

  await t.test('those that cannot be kept are not reset, and resume because the address returns', async () => {
    process.kill(lab.pid(`return-path-${owner}`)!)
    await waitFor(async () => (await open.count(STABLE_MS)).alive === 0, 'the other nodes to give up the holder')
    assert.deepEqual(await open.count(2 * STABLE_MS), ALL_STALLED)
    await setNetworkUnavailable('False')
    await allAre('alive', open)
  })
})
