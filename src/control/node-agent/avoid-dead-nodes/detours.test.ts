import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SERVICE_NAME_LABEL } from '../../../api/index.ts'
import { formatAddress } from '../../../core/ip/index.ts'
import { MAX_TARGETS, planDetours } from './detours.ts'

const on = (nodeName: string, more = {}) => ({ nodeName, ...more })
const DEFAULTS = { spec: {}, endpoints: [on('dead'), on('a'), on('b')], isStale: false, namespace: 'shop' }

/** The targets of each detour. */
function plan(changes: Partial<typeof DEFAULTS>): string[][] {
  const { spec, endpoints, isStale, namespace } = { ...DEFAULTS, ...changes }
  const detours = planDetours({
    services: [
      {
        metadata: { name: 'web', namespace: 'shop' },
        spec: { type: 'LoadBalancer', ports: [{ name: 'http', port: 80 }], ...spec },
        status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }, { ip: '2001:db8::1' }] } },
      },
    ],
    slices: [
      {
        metadata: { name: 'web-1', namespace, labels: { [SERVICE_NAME_LABEL]: 'web' } },
        addressType: 'IPv4',
        ports: [
          { name: 'admin', port: 9000 },
          { name: 'http', port: 8080 },
        ],
        endpoints: endpoints.map((endpoint, at) => ({ addresses: [`10.0.${at >> 8}.${at & 0xff}`], ...endpoint })),
      },
    ],
    deadNodes: new Set(['dead']),
    lbClass: '',
    isStale,
  })
  return detours.map(({ targets }) => targets.map(({ address, port }) => `${formatAddress(address)}:${port}`))
}

const NOT_READY = { conditions: { ready: false } }

test('connections go to the ready Pods of the living nodes', () => {
  assert.deepEqual(plan({}), [['10.0.0.1:8080', '10.0.0.2:8080']])
  assert.deepEqual(plan({ endpoints: [on('dead', NOT_READY), on('a', NOT_READY), on('b')] }), [['10.0.0.2:8080']])
})

const LEFT_TO_KUBE_PROXY = {
  'policy Local': { spec: { externalTrafficPolicy: 'Local' } },
  'session affinity': { spec: { sessionAffinity: 'ClientIP' } },
  'source ranges': { spec: { loadBalancerSourceRanges: ['10.0.0.0/8'] } },
  'topology hints': { endpoints: [on('dead'), on('a', { hints: {} })] },
  'outdated endpoints': { isStale: true },
  'too many Pods': { endpoints: [on('dead'), ...Array(MAX_TARGETS + 1).fill(on('a'))] },
}
for (const [what, changes] of Object.entries(LEFT_TO_KUBE_PROXY))
  test(`with ${what}, kube-proxy chooses`, () => assert.deepEqual(plan(changes), [[]]))

const UNTOUCHED = {
  'whose last ready endpoint is on the dead node': { endpoints: [on('dead'), on('a', NOT_READY)] },
  'without a Pod on the dead node': { endpoints: [on('a')] },
  'of another class': { spec: { loadBalancerClass: 'example.com/other' } },
  'whose namesake in another namespace has the Pods': { namespace: 'other' },
}
for (const [what, changes] of Object.entries(UNTOUCHED))
  test(`a Service ${what} gets no rule`, () => assert.deepEqual(plan(changes), []))
