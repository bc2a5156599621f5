import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatLinkReports, LINK_PREFIXES_ANNOTATION } from '../../../../api/index.ts'
import type { LinkReport } from '../../../../core/link-prefix/index.ts'
import {
  FIRST,
  followingPoolResource,
  reportOf,
  SECOND,
  UNIQUE_LOCAL,
} from '../../../../testing/controller/link-prefix.ts'
import { aboutService, NODES, testPhase } from '../../../../testing/inspect/diagnosis.ts'
import { object } from '../../../../testing/kubernetes/cluster-objects.ts'

/** The reports are those of n1, n2 and n3. The last one counts for the remaining nodes too. */
function about(current: string | undefined, ...reports: LinkReport[]) {
  const spec = { type: 'LoadBalancer', clusterIPs: ['fd96::1'], ports: [{ port: 80 }] }
  const status = { loadBalancer: { ingress: current === undefined ? [] : [{ ip: '2001:db8:1::1000' }] } }
  const service = object('v1', 'Service', { name: 'web', namespace: 'default' }, { spec, status })
  const states = (reports.length === 0 ? [] : NODES).map((node, index) => {
    const labels = { 'metallb.io/component-type': 'speaker', 'metallb.io/node-name': node }
    const text = formatLinkReports(new Map([['eth0', reports[index] ?? reports.at(-1)!]]))!
    const metadata = { name: `speaker-${node}`, labels, annotations: { [LINK_PREFIXES_ANNOTATION]: text } }
    return [`state-${node}`, object('metallb.io/v1beta1', 'ConfigurationState', metadata)]
  })
  return aboutService({ objects: { pool: followingPoolResource(current), service, ...Object.fromEntries(states) } })
}

const HAS = `pool p has the prefix ${FIRST} of eth0`
const ADDRESS = /^pass address: holds 2001:db8:1::1000 from pool p/

testPhase('allocation', [
  [
    'the prefix of a link, beside a unique local one',
    () => about(FIRST, reportOf(FIRST, UNIQUE_LOCAL)),
    `pass prefix: ${HAS}; 3 of 3 nodes hear it`,
    ADDRESS,
  ],
  ['no reports can be read', () => about(FIRST), `unknown prefix: ${HAS}; what the nodes hear is not known`, ADDRESS],
  [
    'one node hears another prefix',
    () => about(FIRST, reportOf(SECOND), reportOf(FIRST)),
    `warn other-prefixes #prefixDisputed: pool p ignores a prefix: only 1 of 3 nodes hear ${SECOND}: n1`,
    /^next: find the device/,
    `pass prefix: ${HAS}; 2 of 3 nodes hear it`,
    ADDRESS,
  ],
  [
    'the controller has not followed',
    () => about(FIRST, reportOf(SECOND)),
    `fail prefix: most nodes hear ${SECOND}, but ${HAS}`,
    /^next: if this lasts, read the controller's log/,
    ADDRESS,
  ],
  [
    'the prefix is withdrawn',
    () => about(FIRST, reportOf()),
    /^fail prefix #prefixWithdrawn: pool p gets no prefix .*: 2001:db8:1::\/64 is no longer advertised on eth0/,
    /^next: look at the router's connection/,
    ADDRESS,
  ],
])

test('a link without a usable prefix is the cause of a missing address', () => {
  const { verdict } = about(undefined, reportOf(UNIQUE_LOCAL))
  assert.match(
    verdict.summary,
    /no router advertises a \/64 on eth0 that can be used \(fd00:1::\/64 is not within 2000/,
  )
})
