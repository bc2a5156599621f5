/** Speakers in frr-k8s mode as real processes. frr-k8s is played by the test: it reads and reports as that does. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { bgpSessionStates, frrConfigurations, frrNodeStates } from '../../src/api/index.ts'
import { type Lab, startLab, waitFor } from '../../src/lab/index.ts'
import { KubeError } from '../../src/ports/index.ts'
import { BGP_GUIDE, serveWeb } from './bgp-router.ts'
import { addressOf, whyNoLab } from './harness.ts'

const NAMESPACE = 'metallb-system'
describe('frr-k8s mode', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  let address = ''
  const configuration = () =>
    lab.kube.get(frrConfigurations, { namespace: NAMESPACE, name: 'metallb-node1' }).catch(error => {
      if (error instanceof KubeError && error.code === 'NOT_FOUND') return undefined
      throw error
    })
  const advertised = async () =>
    (await configuration())?.spec?.bgp?.routers?.[0]?.neighbors?.[0]?.toAdvertise?.allowed?.prefixes
  const show = async (...args: string[]) => {
    const kubeconfig = join(lab.dir, 'users', 'admin.kubeconfig')
    const argv = [process.execPath, 'src/apps/metallbctl.ts', ...args, '--kubeconfig', kubeconfig]
    return (await lab.node(1).exec([...argv, '--insecure-skip-speaker-tls-verify'])).stdout
  }

  before(async () => {
    const speakerEnv = { METALLB_BGP_TYPE: 'frr-k8s' }
    const manifests = ['frrconfigurations', 'frrnodestates'].map(
      kind => `deploy/frr-k8s/daemon/crds/frrk8s.metallb.io_${kind}.yaml`,
    )
    lab = await startLab({ name: 'frrk8s', nodes: 1, speakerEnv, manifests })
    await serveWeb(lab, BGP_GUIDE, ['one'])
    address = await addressOf(lab)
  })
  after(() => lab?.close())

  test('the FRRConfiguration of the node follows a Service, and is written only when it changes', async () => {
    await waitFor(async () => (await advertised())?.join() === `${address}/32`, 'the address in the FRRConfiguration')
    const { metadata, spec } = (await configuration())!
    assert.deepEqual(spec?.nodeSelector?.matchLabels, { 'kubernetes.io/hostname': 'node1' })
    await lab.restartSpeaker('node1')
    await lab.kubectl(['annotate', 'service', 'web', 'seen=yes'])
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "ClusterIP"}}'])
    await waitFor(async () => (await advertised()) === undefined, 'the address to be gone')
    assert.equal(
      (await configuration())?.metadata.generation,
      metadata.generation! + 1,
      'one write, that of the withdrawal',
    )
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "LoadBalancer"}}'])
    await waitFor(async () => (await advertised())?.length === 1, 'the address to be back')
  })

  test('a speaker that starts without the Secret of a peer leaves the FRRConfiguration as it is', async () => {
    const secret = ['secret', 'tor-password', '-n', NAMESPACE]
    const { generation = 0 } = (await configuration())!.metadata
    await lab.kubectl(['delete', ...secret])
    await lab.restartSpeaker('node1')
    const refused = async () =>
      (await lab.kubectl(['get', 'configurationstates', '-n', NAMESPACE, '-o', 'yaml'])).stdout
    await waitFor(async () => /secret ref not found/.test(await refused()), 'the speaker to miss the Secret')
    await lab.apply(BGP_GUIDE)
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "ClusterIP"}}'])
    await waitFor(async () => (await advertised()) === undefined, 'the address to be gone')
    assert.equal((await configuration())?.metadata.generation, generation + 1, 'one write, that of the withdrawal')
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "LoadBalancer"}}'])
    await waitFor(async () => (await advertised())?.length === 1, 'the address to be back')
  })

  test('metallbctl shows the session that frr-k8s reports, and why a configuration is refused', async () => {
    const labels = { 'frrk8s.metallb.io/node': 'node1' }
    const state = { metadata: { name: 'tor', namespace: NAMESPACE, labels } }
    await lab.kube.create(bgpSessionStates, state)
    const status = { node: 'node1', peer: '192.168.10.1', vrf: '', bgpStatus: 'Established', bfdStatus: 'N/A' }
    await lab.kube.patch(bgpSessionStates, state.metadata, { type: 'merge', body: { status } }, 'status')
    const summary = /192\.168\.10\.1 +4 +64513 .* 1 +tor/
    await waitFor(async () => summary.test(await show('show', 'bgp', 'summary')), 'the session to be shown')
    await lab.kube.create(frrNodeStates, { metadata: { name: 'node1' } })
    const refused = { status: { lastConversionResult: 'failed: multiple asns specified for 192.168.10.1' } }
    await lab.kube.patch(frrNodeStates, { name: 'node1' }, { type: 'merge', body: refused }, 'status')
    const explained = () => show('explain', 'service', 'default/web')
    await waitFor(async () => /multiple asns specified/.test(await explained()), 'the refusal to be explained')
  })

  test("with the Roles of MetalLB's own manifests it works too, without knowing how the sessions are", async () => {
    await lab.apply(readFileSync('test/contract/upstream-rbac.yaml', 'utf8'))
    const verbs = ['get', 'list', 'watch', 'create', 'update', 'delete']
    const value = { apiGroups: ['frrk8s.metallb.io'], resources: ['frrconfigurations'], verbs } // in those for frr-k8s mode
    const patch = JSON.stringify([{ op: 'add', path: '/rules/-', value }])
    const patched = await lab.kubectl(['patch', 'clusterrole', 'metallb-system:speaker', '--type=json', '-p', patch])
    assert.equal(patched.code, 0, patched.stderr)
    await lab.restartSpeaker('node1')
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "ClusterIP"}}'])
    await waitFor(async () => (await advertised()) === undefined, 'the address to be gone')
    await lab.kubectl(['patch', 'service', 'web', '-p', '{"spec": {"type": "LoadBalancer"}}'])
    await waitFor(async () => (await advertised())?.length === 1, 'the address to be back')
    assert.match(lab.logs('speaker-node1'), /bgpsessionstates.* is forbidden/)
  })

  test('a speaker in native mode removes the FRRConfiguration', async () => {
    await lab.restartSpeaker('node1', { METALLB_BGP_TYPE: 'native' })
    await waitFor(async () => (await configuration()) === undefined, 'the FRRConfiguration to be gone')
  })
})
