import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bgpSessionStates, type FRRNodeStateResource, frrNodeStates } from '../../../api/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FrrK8sReports } from './index.ts'

function reportsWith(status: FRRNodeStateResource['status']) {
  const kube = new FakeKube()
  kube.put(frrNodeStates, { metadata: { name: 'worker-a' }, status })
  const [sessions, nodeStates] = [kube.informer(bgpSessionStates), kube.informer(frrNodeStates)]
  return new FrrK8sReports({ node: 'worker-a', sessions, nodeStates })
}

test('of the log of a failed reload, the line that FRR refuses is told', () => {
  const lastReloadResult = [
    'ERROR: vtysh failed to process new configuration: vtysh (mark file) exited with status 2:',
    String.raw`b'line 50: % Unknown command: ip prefx-list office seq 5 permit 10.9.0.0/16\n\n'`,
    'INFO: "frr version 10.3" cannot be removed',
  ].join('\n')
  assert.match(
    reportsWith({ lastReloadResult }).problem!.message,
    /node: Unknown command "ip prefx-list office seq 5 permit 10.9.0.0\/16"$/,
  )
})

test('what may be a key is masked, and the message says where to read it', () => {
  for (const lastReloadResult of ['line 5: % Unknown command: key-strng hunter2', 'cannot apply\nhunter2\n'])
    assert.match(
      reportsWith({ lastReloadResult }).problem!.message,
      /node: (Unknown command ")?<redacted>"? \(see status.lastReloadResult of FRRNodeState worker-a\)$/,
    )
})

test('a neighbor that the running configuration shuts down is found by its whole address', () => {
  const shutsDown = (line: string) => reportsWith({ runningConfig: `router bgp 1\n${line}\n` }).shutsDown(aBgpPeer())
  assert.equal(shutsDown(' neighbor 192.0.2.1 shutdown'), true)
  assert.equal(shutsDown(' neighbor 192.0.2.1 shutdown message maintenance'), true)
  assert.equal(shutsDown(' neighbor 192.0.2.10 shutdown'), false)
})
