import { aboutNode, aboutService, NODES, testPhase, VIEWS } from '../../../../testing/inspect/diagnosis.ts'
import { object, pod, speakerPod } from '../../../../testing/kubernetes/cluster-objects.ts'

const CONTROLLER = 'pass controller: the controller runs'
const SPEAKERS = 'pass speakers: speakers run on 3 nodes'
const DESCRIBE = 'next: kubectl -n metallb-system describe pods -l component=controller, and read its log'
const GET_PODS = 'next: kubectl -n metallb-system get pods -o wide, and read the logs of the speakers'
const READ_LOG = /^next: see whether n. is reachable, and read the log of its speaker$/
const START_N3 = 'next: start n3 or repair its network: kubectl describe node n3'

const lease = {
  metadata: { namespace: 'metallb-system', name: 'lease' },
  spec: { holderIdentity: 'c', renewTime: '08:00' },
}
const notReady = [{ type: 'Ready', status: 'False' }]
const dead = object('v1', 'Node', { name: 'n3' }, { status: { conditions: notReady } })
const unreachable = (node: string) => ({ node, error: 'no answer', isUnreachable: true as const })
const withImages = (controller: string, speaker: string) => ({
  controller: pod('controller', 'c', undefined, { containers: [{ name: 'controller', image: controller }] }),
  'speaker-n1': pod('speaker', 's', undefined, {
    nodeName: 'n1',
    containers: [
      { name: 'speaker', image: speaker },
      { name: 'frr', image: 'example.org/frr:10' },
    ],
  }),
})

testPhase('installation', [
  ['all run', () => aboutService(), CONTROLLER, SPEAKERS],
  [
    'the Pods are denied',
    () => aboutService({ cluster: { pods: undefined } }),
    'unknown processes: the Pods of MetalLB cannot be read',
  ],
  [
    'files have no Pods',
    () => aboutService({ cluster: { pods: undefined }, isLive: false }),
    'skipped processes: the files contain no Pods of MetalLB',
  ],
  [
    'a needed kind is missing',
    () => aboutService({ cluster: { missing: ['servicel2statuses', 'bgppeers'] } }),
    "fail crds: the API server does not know MetalLB's bgppeers: a CustomResourceDefinition is missing or too old",
    /^next: apply the CustomResourceDefinitions/,
    CONTROLLER,
    SPEAKERS,
  ],
  [
    'only a status kind is missing',
    () => aboutService({ cluster: { missing: ['servicel2statuses'] } }),
    CONTROLLER,
    SPEAKERS,
  ],
  [
    'no controller',
    () => aboutService({ objects: { controller: undefined } }),
    'fail controller: no controller runs, so no Service gets an address',
    DESCRIBE,
    SPEAKERS,
  ],
  [
    'the controller is not ready',
    () => aboutService({ objects: { controller: pod('controller', 'c', { conditions: notReady }) } }),
    /^fail controller #podNotReady: the controller is not working: Pod c is not ready$/,
    DESCRIBE,
    SPEAKERS,
  ],
  [
    'the Lease is abandoned, which also explains the webhook',
    () => aboutService({ cluster: { abandonedLease: lease, webhookTrouble: 'refused' } }),
    /^fail controller #leaseAbandoned: the controller is not working: .*\(c has not renewed it since 08:00\)$/,
    DESCRIBE,
    SPEAKERS,
  ],
  [
    'the Lease is renewed late',
    () => aboutService({ cluster: { lateLease: lease } }),
    'warn controller: the controller runs, but renews its Lease late: it should do so every 2 s, and last did at 08:00',
    /^next: .* overloaded$/,
    SPEAKERS,
  ],
  [
    'no speaker runs',
    () =>
      aboutService({ objects: Object.fromEntries(NODES.map(name => [`speaker-${name}`, speakerPod(name, 'Failed')])) }),
    CONTROLLER,
    'fail speakers #podNotReady: no speaker runs, so nothing is announced: Pod speaker-n1 is Failed',
    GET_PODS,
  ],
  [
    'the only speaker is on a dead node',
    () => aboutService({ objects: { 'speaker-n1': undefined, 'speaker-n2': undefined, n3: dead } }),
    CONTROLLER,
    'fail speakers #nodeNotReady: no speaker runs, so nothing is announced: Node n3 is not ready',
    START_N3,
    /^warn speakers @n1: no speaker runs on n1/,
    GET_PODS,
    /^warn speakers @n2: no speaker runs on n2/,
    GET_PODS,
  ],
  [
    'no speaker answers',
    () => aboutService({ silent: NODES.map(unreachable) }),
    CONTROLLER,
    'fail speakers #speakerSilent: no speaker answers: no answer',
    GET_PODS,
  ],
  [
    'no speaker answers, but one only refuses the user',
    () => aboutService({ silent: [unreachable('n1'), unreachable('n2'), { node: 'n3', error: '403' }] }),
    CONTROLLER,
    /^warn speakers @n1/,
    READ_LOG,
    /^warn speakers @n2/,
    READ_LOG,
    'warn speakers @n3 #speakerSilent: the speaker on n3 cannot be queried: 403',
    /^next: .* rbac-for-querying-speakers/,
  ],
  [
    'a dead node is named once',
    () => {
      const views = VIEWS.slice(0, 2).map(view => ({ ...view, speaker: { ...view.speaker, members: ['n1', 'n2'] } }))
      return aboutService({ objects: { n3: dead }, views, silent: [unreachable('n3')] })
    },
    CONTROLLER,
    'warn speakers @n3 #nodeNotReady: the speaker on n3 is not working: Node n3 is not ready',
    START_N3,
  ],
  [
    'a dead node without a Pod is named once',
    () => aboutService({ objects: { n3: dead, 'speaker-n3': undefined } }),
    CONTROLLER,
    /^warn speakers @n3 #nodeNotReady/,
    START_N3,
  ],
  [
    'a node has no speaker',
    () => aboutService({ objects: { 'speaker-n2': undefined } }),
    CONTROLLER,
    'warn speakers @n2: no speaker runs on n2, so it announces nothing',
    GET_PODS,
  ],
  [
    'a cluster of one node',
    () => aboutService({ objects: { n2: undefined, n3: undefined, 'speaker-n2': undefined, 'speaker-n3': undefined } }),
    CONTROLLER,
    'pass speakers: speakers run on 1 node',
  ],
  [
    'the webhook is not reached',
    () => aboutService({ cluster: { webhookTrouble: 'x509' } }),
    CONTROLLER,
    'fail webhook: the API server cannot reach the webhook, so the configuration cannot be changed: x509',
    '- x509',
    /^next: give the ValidatingWebhookConfiguration the caBundle/,
    SPEAKERS,
  ],
  [
    'the webhook of a former release',
    () => aboutService({ cluster: { webhookTrouble: 'x509', leftoverWebhooks: ['old'] } }),
    CONTROLLER,
    /^fail webhook: .* the ValidatingWebhookConfiguration old is left over from a former release$/,
    '- x509',
    'next: kubectl delete validatingwebhookconfiguration old',
    SPEAKERS,
  ],
  [
    'versions differ',
    () => aboutService({ objects: withImages('example.org:5000/controller:1', 'example.org:5000/speaker') }),
    CONTROLLER,
    'warn versions: controller and speakers are of different versions',
    '- 1: c',
    '- no tag: s',
    SPEAKERS,
  ],
  [
    'one version, from two registries',
    () => aboutService({ objects: withImages('example.org/controller:1', 'example.net/speaker:1') }),
    CONTROLLER,
    SPEAKERS,
  ],
  [
    'one version, without a registry',
    () => aboutService({ objects: withImages('controller:1', 'speaker:1') }),
    CONTROLLER,
    SPEAKERS,
  ],
  [
    'a second installation',
    () => aboutService({ cluster: { otherInstallations: ['old'] } }),
    CONTROLLER,
    'fail other-installation: MetalLB is installed a second time, in namespace old, for the same Services',
    'next: remove one, and divide the work by the selectors of pools and advertisements',
    SPEAKERS,
  ],

  ['its speaker runs', () => aboutNode({}), 'pass speaker: its speaker runs'],
  [
    'its Pod is pending',
    () => aboutNode({ objects: { 'speaker-n1': speakerPod('n1', 'Pending') }, state: new Error('no answer') }),
    'fail speaker #podNotReady: its speaker is not working: Pod speaker-n1 is Pending',
    GET_PODS,
  ],
  [
    'it has no Pod',
    () => aboutNode({ objects: { 'speaker-n1': undefined } }),
    'fail speaker: no speaker runs on it',
    GET_PODS,
  ],
  [
    'it should have no Pod',
    () =>
      aboutNode({
        objects: {
          'speaker-n1': undefined,
          n1: object('v1', 'Node', { name: 'n1' }, { spec: { taints: [{ key: 'gpu', effect: 'NoSchedule' }] } }),
        },
      }),
    'warn speaker: no speaker runs on it: the speakers do not tolerate the taint gpu:NoSchedule of n1',
    /^next: add a toleration for gpu:NoSchedule/,
  ],
  [
    'its speaker is silent',
    () => aboutNode({ state: new Error('no answer') }),
    'unknown speaker: its speaker cannot be queried: no answer',
  ],
])
