import {
  aboutNode,
  aboutService,
  aCluster,
  aView,
  type Fault,
  HIDDEN,
  OVERLAPPING,
  testPhase,
} from '../../../../testing/inspect/diagnosis.ts'
import { object, pool } from '../../../../testing/kubernetes/cluster-objects.ts'
import { type ConfigSubject, diagnoseConfig } from '../../index.ts'

const CORRECT = 'next: correct the objects that it names'
const REFUSED = 'the newest configuration is refused by'
const CATCH_UP = /^next: if this lasts, see whether the speaker reaches the API server/
const differs = ['IPAddressPool green added']

const refusing = (node: string, refused: string) => aView(node, { configuration: { refused } })
const states = (result: string, ...names: string[]): Fault => ({
  cluster: {
    configurationStates: names.map(name => ({
      metadata: { name },
      status: { result, errorSummary: 'no Secret' },
    })) as never,
  },
})
const aboutConfig = (status?: ConfigSubject['speakers'][number]['status'], fault?: Fault) =>
  diagnoseConfig({ cluster: aCluster(fault), speakers: status ? [{ node: 'n1', status }] : [] })

testPhase('configuration', [
  ['it is valid', () => aboutService(), 'pass configuration: the newest configuration is valid'],
  ['it is denied', () => aboutService(HIDDEN), 'unknown configuration: you may not read the configuration'],
  [
    'it has two errors',
    () => aboutService({ objects: { ...OVERLAPPING, third: pool('red', ['nonsense']) } }),
    /^fail valid: spec.addresses\[0] of IPAddressPool red is not valid, so the last valid configuration stays in/,
    /^- IPAddressPool \S+(green|red) /,
    /^- IPAddressPool \S+(green|red) /,
    /^next: write a CIDR .*; metallbctl validate --live/,
  ],
  [
    'processes with the same complaint are named together',
    () =>
      aboutService({
        ...states('Invalid', 'controller'),
        views: [refusing('n1', 'no Secret'), refusing('n2', 'no ASN'), aView('n3', { configuration: { differs } })],
      }),
    `fail in-force: ${REFUSED} speaker-n1 and controller: no Secret`,
    '- speaker-n1, controller: no Secret',
    'next: correct the objects that it names',
    `fail in-force: ${REFUSED} speaker-n2: no ASN`,
    '- speaker-n2: no ASN',
    'next: correct the objects that it names',
    /^warn in-force @n3: /,
    '- IPAddressPool green added',
    CATCH_UP,
  ],
  [
    'a speaker is behind',
    () => aboutService({ views: [aView('n1'), aView('n2', { configuration: { differs } })] }),
    'warn in-force @n2: the speaker on n2 does not use the newest configuration yet',
    '- IPAddressPool green added',
    CATCH_UP,
  ],

  ['it has the newest', () => aboutNode({}), 'pass in-force: it uses the newest configuration'],
  ['it is silent', () => aboutNode({ state: new Error('no answer') })],
  [
    'it is behind',
    () => aboutNode({ configuration: { differs } }),
    'warn in-force: it does not use the newest configuration yet',
    '- IPAddressPool green added',
    CATCH_UP,
  ],
  [
    'it refuses',
    () => aboutNode({ configuration: { refused: 'no Secret', differs } }),
    'fail in-force: it refuses the newest configuration: no Secret',
    'next: metallbctl diagnose config',
  ],

  [
    'pools overlap',
    () => aboutConfig(undefined, { objects: OVERLAPPING }),
    /^fail valid: IPAddressPool \S+green .*overlaps/,
    /^next: ./,
  ],
  [
    'an advertisement names no pool that exists',
    () =>
      aboutConfig(undefined, {
        objects: {
          more: object(
            'metallb.io/v1beta1',
            'L2Advertisement',
            { name: 'more' },
            { spec: { ipAddressPools: ['bleu'] } },
          ),
        },
      }),
    /^warn probably-meant: L2Advertisement \S+more .*bleu/,
    'next: did you mean blue?',
  ],
  [
    'a speaker has the newest',
    () => aboutConfig({ since: '08:00', differs: [] }),
    'pass in-force: speaker-n1 uses the newest one, since 08:00',
  ],
  ['a speaker has none yet', () => aboutConfig({ differs: [] }), 'warn in-force: speaker-n1 has no configuration yet'],
  [
    'a speaker is behind',
    () => aboutConfig({ since: '08:00', differs }),
    'warn in-force: speaker-n1 does not use the newest one yet',
    '- IPAddressPool green added',
    CATCH_UP,
  ],
  [
    'a speaker refuses',
    () => aboutConfig({ since: '08:00', refused: 'no Secret', differs }),
    'fail in-force: speaker-n1 refuses the newest configuration: no Secret',
    '- in force is that of 08:00',
    '- IPAddressPool green added',
    CORRECT,
  ],
  [
    'a speaker refuses its first',
    () => aboutConfig({ refused: 'no Secret', differs: [] }),
    'fail in-force: speaker-n1 refuses the newest configuration: no Secret',
    '- in force is none',
    CORRECT,
  ],
  [
    'a ConfigurationState counts for who was not queried',
    () => aboutConfig(new Error('no answer'), states('Invalid', 'speaker-n1', 'controller')),
    'fail in-force: controller refuses the newest configuration: no Secret',
    CORRECT,
    'unknown in-force: speaker-n1 cannot be queried: no answer',
  ],
  [
    'the controller has the newest',
    () => aboutConfig(undefined, states('Valid', 'controller')),
    'pass in-force: controller has a valid one, as its ConfigurationState says',
  ],
])
