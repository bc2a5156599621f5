/** The installer harms no cluster: one node runs upstream's programs, and a Service answers throughout. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { apply, kubectl, shell } from '../../framework/kubernetes/cluster.ts'
import { BUSYBOX_IMAGE } from '../../framework/kubernetes/setup/components.ts'
import { until } from '../../framework/until.ts'
import { needsUpstream } from '../../framework/upstream-files.ts'
import { fillNode, isFillerThere, removeFiller, requests } from '../shared/full-node.ts'
import { commandsAfter, deploy, mustDeploy, prepareNodes, withKuberc } from './deploy-command.ts'
import { runsOurs } from './deploy-switch/pods.ts'
import { refusalOf } from './deploy-switch/switch.ts'
import { GUARDED_ROW } from './deploy-switch/table.ts'
import { Upstream } from './deploy-switch/upstream.ts'
import { isServed, serve } from './one-service.ts'

const POLICY = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: known-registries }
spec:
  matchConstraints:
    resourceRules: [{ apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods] }]
  validations:
    - expression: "object.spec.containers.all(c, c.image.startsWith('quay.io/') || c.image.contains('/busybox:'))"
      message: images must come from a known registry
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: known-registries }
spec: { policyName: known-registries, validationActions: [Deny] }`

/** 64Mi is the lowest limit that the installer accepts. */
const SPEAKER_EDITS = {
  metadata: { annotations: { 'example.com/team': 'network' } },
  spec: {
    initContainers: [{ name: 'wait-for-uplink', image: BUSYBOX_IMAGE, command: ['/bin/sh', '-c', 'exit'] }],
    terminationGracePeriodSeconds: 7,
    containers: [
      {
        name: 'speaker',
        livenessProbe: { timeoutSeconds: 17 },
        resources: { limits: { memory: '64Mi' } },
        securityContext: { capabilities: { add: ['NET_RAW', 'SYS_NICE'] } },
      },
    ],
  },
}

const CONTROLLER_EDITS = {
  spec: {
    securityContext: { runAsUser: 1234 },
    containers: [{ name: 'controller', resources: { limits: { memory: '64Mi' } } }],
  },
}

before(prepareNodes)

const speakerPod = () => kubectl('get', 'pods', '--selector=component=speaker', '--output=jsonpath={..metadata.uid}')

describe("upstream's manifests", needsUpstream(), () => {
  const upstream = new Upstream(GUARDED_ROW)
  /** Applies upstream's file with these patches of the Pod templates, as a user's kustomization does. */
  async function edit(templates: Record<string, object>): Promise<void> {
    const patches = Object.entries(templates).map(([name, template]) => {
      const kind = name === 'speaker' ? 'DaemonSet' : 'Deployment'
      const metadata = { name, namespace: upstream.namespace }
      return { patch: JSON.stringify({ apiVersion: 'apps/v1', kind, metadata, spec: { template } }) }
    })
    upstream.write('kustomization.yaml', { resources: [`metallb-${GUARDED_ROW.version}.yaml`], patches })
    await kubectl('apply', '--kustomize', upstream.folder)
    await upstream.rolledOut()
  }

  before(async () => {
    await upstream.install()
    await serve(upstream)
  })
  after(async () => {
    await removeFiller()
    await upstream.remove()
  })

  test('without edits, the plan names no lost setting and no refused Pod', async () => {
    const { code, stdout, stderr } = await deploy('--switch', '--dry-run')
    assert.equal(code, 0, stdout + stderr)
    assert.doesNotMatch(stdout, /^warning/m)
  })

  test('a policy on registries stops the switch, also in a dry run', async t => {
    await apply(POLICY)
    const tryImage = () =>
      kubectl('run', 'probe', '--image=example.com/probe', '--dry-run=server').then(
        () => false,
        () => true,
      )
    t.after(async () => {
      await kubectl('delete', 'validatingadmissionpolicies,validatingadmissionpolicybindings', '--all')
      await until(async () => !(await tryImage()), 'the policy to end')
    })
    await until(tryImage, 'the policy to take effect')
    for (const flags of [[], ['--dry-run']]) {
      const refusal = await refusalOf('--switch', ...flags)
      t.diagnostic(refusal)
      assert.match(
        refusal,
        /^error: \[admission\] the cluster refuses the Pods of DaemonSet speaker.*known-registries/m,
      )
    }
  })

  test('a registry without the images stops it before the speaker is replaced', async t => {
    const before = await speakerPod()
    const refusal = await refusalOf('--switch', '--images', '127.0.0.1:5000/absent')
    t.diagnostic(refusal)
    assert.match(refusal, /node1 cannot pull the images/)
    assert.equal(await speakerPod(), before)
  })

  test('a memory limit that serves only upstream stops it', async () => {
    await edit({
      controller: { spec: { containers: [{ name: 'controller', resources: { limits: { memory: '32Mi' } } }] } },
    })
    assert.match(
      await refusalOf('--switch'),
      /^error: \[memory-limit\] Deployment controller has the memory limit 32Mi/m,
    )
  })

  test('on a full node it evicts nobody, and keeps or names each setting, also in the next run', async t => {
    await edit({ speaker: SPEAKER_EDITS, controller: CONTROLLER_EDITS })
    await fillNode(10)
    await kubectl('patch', 'daemonset/speaker', '--patch={"spec":{"template":{"spec":{"tolerations":null}}}}')
    await upstream.rolledOut()
    const output = await withKuberc(() => mustDeploy(t, '--switch'))
    assert.match(output, /DaemonSet speaker gets no CPU request .*node1 has 10m/)
    assert.match(output, /^warning: DaemonSet speaker loses these settings:\n {2}terminationGracePeriodSeconds=7\n\S/m)
    assert.equal(await isFillerThere(), true)
    assert.deepEqual(await requests(), [])
    assert.doesNotMatch(await kubectl('get', 'pods', '-o', 'jsonpath={.items[*].status.qosClass}'), /BestEffort/)

    await kubectl('patch', 'deployment/controller', '--patch={"spec":{"minReadySeconds":3}}')
    const second = await mustDeploy(t)
    assert.match(second, /Deployment controller loses these settings:\n {2}spec.minReadySeconds=3\n/)
    assert.doesNotMatch(second, /speaker loses|import the images/)
    const specs = await upstream.workloads('jsonpath={.items[*].spec.template}')
    for (const setting of [
      'example.com/team',
      'wait-for-uplink',
      '"timeoutSeconds":17',
      'SYS_NICE',
      '"runAsUser":1234',
    ])
      assert.ok(specs.includes(setting), setting)
    assert.doesNotMatch(specs, /node-role.kubernetes.io/, 'the deleted tolerations stay away')
    assert.match(await mustDeploy(t), /^Nothing to do/m)
    await runsOurs(upstream)
    await isServed()
  })

  test('a rollout that cannot heal ends the wait, with its cause and a way back that works', async t => {
    const { code, stdout, stderr } = await deploy('--yes', '--set', 'speaker.flags.no-such-flag=1')
    const created = await kubectl('get', 'pods', '--selector=component=speaker', '-o', 'jsonpath={..creationTimestamp}')
    t.diagnostic(`${stdout}${stderr}It ended ${Date.now() - Date.parse(created)} ms after the Pod was created.`)
    assert.equal(code, 1)
    assert.match(stderr, /cannot succeed: Pod speaker-\w+ keeps failing/)
    await shell(commandsAfter('To undo this run', stdout))
    await upstream.rolledOut()
    await isServed()
  })
})
