/** The set-up of the cluster tests on a machine that has not loaded br_netfilter. It changes the whole machine. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { must, run } from '../../src/lab/host/command.ts'

const skip = !process.env.METALLB_TEST_GUEST && 'only npm run test:kernel runs it'

/** The settings that a new node of a cluster would have. Without the module there are none. */
async function settingsOfNewNamespace(): Promise<string> {
  const files = ['iptables', 'ip6tables'].map(name => `/proc/sys/net/bridge/bridge-nf-call-${name}`)
  return (await run(['unshare', '--net', 'cat', ...files])).stdout
}

test('br_netfilter is loaded from a container that has no modules', { skip }, async () => {
  assert.equal(await settingsOfNewNamespace(), '')
  const script = 'source tools/needs.sh; mount -t tmpfs tmpfs /lib/modules; load_br_netfilter'
  await must(['unshare', '--mount', '--net', 'bash', '-c', script])
  assert.equal(await settingsOfNewNamespace(), '1\n1\n')
})
