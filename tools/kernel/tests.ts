/** What runs in the virtual machine, and when it has passed. */

/** Emulation is slow, so of each file only the tests with one of these words in their name run. */
export const KERNEL_TESTS: Readonly<Record<string, readonly string[]>> = {
  'test/contract/adapters/stream-adjust.test.ts': ['TCP-AO'],
  'test/interop/bgp-tcp-ao.test.ts': ['TCP-AO'],
  'test/interop/bgp-transport.test.ts': ['VRF'],
  'test/e2e/layer2/stacked-interfaces.test.ts': ['VLAN', 'bond', 'bridge', 'macvlan'],
  'test/e2e/node-agent/return-path-kernel.test.ts': ['IPVS'],
  'test/kernel/cgroups.test.ts': ['cgroup v2'],
  'test/kernel/br-netfilter.test.ts': ['br_netfilter'],
}

/** The programs that these tests start. They look for them beside their own bundle. */
export const PROGRAMS = ['test/framework/lab/arp-node.ts', 'src/apps/speaker/responder-worker.ts']

export interface Result {
  readonly passed: number
  readonly failures: readonly string[]
}

/** Reads the TAP report of a file. A skipped test is a failure, and so is a word that selects no test. */
export function parseResult(tap: string, words: readonly string[]): Result {
  const passed = /^# pass (\d+)$/m.exec(tap)?.[1]
  if (passed === undefined) return { passed: 0, failures: ['did not run to its end'] }
  const entries = [...tap.matchAll(/^ *(ok|not ok) \d+ - (.*)$([\s\S]*?)^ *\.\.\.$/gm)]
  const all = entries.map(([, , name = '']) => name)
  const failed = entries.filter(([, status, , details = '']) => status !== 'ok' && !details.includes('subtestsFailed'))
  const failures = [
    ...failed.map(([, , name]) => `failed: ${name}`),
    ...all.filter(name => name.includes(' # SKIP')).map(name => `skipped: ${name.replace(' # SKIP', ':')}`),
    ...words.filter(word => !all.some(name => name.includes(word))).map(word => `no test of ${word} ran`),
  ]
  return { passed: Number(passed), failures }
}
