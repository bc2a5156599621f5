import { aboutNode, FORWARDING, testPhase } from '../../../../testing/inspect/diagnosis.ts'
import { object, pod } from '../../../../testing/kubernetes/cluster-objects.ts'

const OPEN_PORTS = /^next: see that all speakers run, and let TCP and UDP 7946/
const REMOVE_LABEL = /^next: remove the label node.kubernetes.io\/exclude-from-external-load-balancers/
const KUBE_PROXY = /^next: read kube-proxy's log/
const EXCLUDE = 'node.kubernetes.io/exclude-from-external-load-balancers'
const MAY = 'pass eligible: it may announce Services'
const DRAINED = 'warn eligible #nodeDrained: it is drained'
const TAKES_LESS =
  `${DRAINED}, so it answers only for addresses that no other node can take, ` +
  `and asks routers to prefer other nodes`

const labelled = (name: string, label = EXCLUDE, value = '') =>
  object('v1', 'Node', { name, labels: { [label]: value } })
const drained = { n1: labelled('n1', 'metallb.io/drain') }
const cordoned = { n1: object('v1', 'Node', { name: 'n1' }, { spec: { unschedulable: true } }) }
const options = { ignoreExcludeLb: false, lbClass: '' }

testPhase('announcement', [
  ['nothing is against it', () => aboutNode({}), MAY],
  [
    'its speaker waits',
    () => aboutNode({ speaker: { waiting: 'no configuration' } }),
    'fail decides: its speaker announces nothing yet: no configuration',
    'next: read the log of the speaker',
  ],
  [
    'it is labelled',
    () => aboutNode({ objects: { n1: labelled('n1') }, state: new Error('no answer') }),
    `fail eligible #nodeLabeledExcludeBalancers: it announces nothing: it has the label ${EXCLUDE}`,
    REMOVE_LABEL,
  ],
  [
    'its speaker ignores the label',
    () => aboutNode({ objects: { n1: labelled('n1') }, speaker: { options: { ...options, ignoreExcludeLb: true } } }),
    MAY,
  ],
  [
    'its network is unavailable',
    () =>
      aboutNode({
        objects: {
          n1: object(
            'v1',
            'Node',
            { name: 'n1' },
            { status: { conditions: [{ type: 'NetworkUnavailable', status: 'True' }] } },
          ),
        },
      }),
    'fail eligible #nodeNetworkUnavailable: it announces nothing: it has the condition NetworkUnavailable',
    /^next: repair the node's network/,
  ],
  ['it is drained', () => aboutNode({ objects: drained }), TAKES_LESS],
  ['its drain label is false', () => aboutNode({ objects: { n1: labelled('n1', 'metallb.io/drain', 'false') } }), MAY],
  [
    'its speaker is silent, and its Pod has the flags',
    () =>
      aboutNode({
        objects: {
          n1: object('v1', 'Node', { name: 'n1', labels: { [EXCLUDE]: '' } }, { spec: { unschedulable: true } }),
          'speaker-n1': pod('speaker', 's', undefined, {
            nodeName: 'n1',
            containers: [{ name: 'speaker', args: ['--drain-cordoned', '--ignore-exclude-lb'] }],
          }),
        },
        state: new Error('no answer'),
      }),
    TAKES_LESS,
  ],
  ['it is cordoned', () => aboutNode({ objects: cordoned }), MAY],
  [
    'it is cordoned, with --drain-cordoned',
    () => aboutNode({ objects: cordoned, speaker: { options: { ...options, drainCordoned: true } } }),
    TAKES_LESS,
  ],
  [
    'it is drained, among speakers of upstream',
    () => aboutNode({ objects: drained, speaker: { reports: { n1: FORWARDING, n2: FORWARDING } } }),
    `${DRAINED}, but layer 2 ignores that, because the speakers on n3 ` +
      `are upstream's or send no report, and elect without this rule`,
  ],
  [
    'it is drained, without memberlist',
    () => aboutNode({ objects: drained, speaker: { members: undefined } }),
    `${DRAINED}, but layer 2 ignores that, because speakers without memberlist cannot agree on another node`,
  ],
  [
    'kube-proxy fails',
    () => aboutNode({ speaker: { notForwarding: { code: 'nodeNotForwarding', message: 'it fails' } } }),
    'fail eligible #nodeNotForwarding: it fails',
    KUBE_PROXY,
  ],
  [
    'it is cut off',
    () => aboutNode({ speaker: { members: ['n1'], minority: { seen: 1, expected: 3 } } }),
    'fail eligible #minorityPartition: its speaker sees 1 of 3 speakers, which is not a majority',
    /^next: connect the nodes again/,
    'fail members: its speaker does not see those on n2, n3',
    OPEN_PORTS,
  ],
  [
    'it is held down',
    () => aboutNode({ speaker: { held: ['n1'] } }),
    'warn eligible: it came back a short time ago, and takes addresses later (--hold-down)',
  ],
  ['another node is held down', () => aboutNode({ speaker: { held: ['n2'] } }), MAY],
])
