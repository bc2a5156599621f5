import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PolicyRule } from '../../../api/index.ts'
import type { ServiceSubject } from '../facts.ts'
import { policiesAgainst } from './policies.ts'

const block = (cidr: string, except?: string[]) => ({ from: [{ ipBlock: { cidr, except } }] })

const CASES: [name: string, ingress: PolicyRule[] | undefined, isLetIn: boolean][] = [
  ['no rule', undefined, false],
  ['an empty rule', [{}], true],
  ['only Pods', [{ from: [{}] }], false],
  ['its network', [block('192.0.2.0/24')], true],
  ['another network', [block('198.51.100.0/24')], false],
  ['all but its network', [block('0.0.0.0/0', ['192.0.2.0/24'])], false],
  ["the Service's port instead of the Pod's", [{ ports: [{ port: 80 }] }], false],
  ['a range of ports', [{ ports: [{ port: 8000, endPort: 9000 }] }], true],
  ['the name of the port', [{ ports: [{ port: 'http' }] }], true],
  ['another protocol', [{ ports: [{ protocol: 'UDP' }] }], false],
]
for (const [name, ingress, isLetIn] of CASES)
  test(`a NetworkPolicy with ${name} ${isLetIn ? 'lets a packet in' : 'keeps a packet out'}`, () => {
    const web = { ports: [{ name: 'http', containerPort: 8080 }], policies: ['only'], ingress }
    const subject = { clues: { backends: { web } } } as unknown as ServiceSubject
    const packet = { source: '192.0.2.7', protocol: 'TCP', to: { address: '10.0.0.1', port: 8080 } }
    assert.deepEqual(policiesAgainst([{ pod: 'web' }], packet, subject), isLetIn ? [] : ['only'])
  })
