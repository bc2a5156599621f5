/** Every part of the tests. `npm test -- NAME`, CI, `npm run test:release` and GitHub's jobs all go by this table. */
import { KERNEL_TESTS } from '../kernel/tests.ts'
import { commandOf, needOf, RUNNERS, type RunnerName } from './runners.ts'

/** When a part must pass. Each tier includes those before it. */
export const TIERS = ['commit', 'ci', 'release', 'weekly'] as const
export type Tier = (typeof TIERS)[number]

/**
 * The runner says what the part needs. The minutes are measured on two cores, with the programs installed. A slow
 * processor can take 1.8 times as long.
 */
type Row = readonly [name: string, tier: Tier, minutes: number | undefined, runner: `${RunnerName}${string}`]

const TABLE: readonly Row[] = [
  ['static', 'ci', 1.1, 'static'],
  ['quick', 'commit', 4.2, 'quick'],
  ['long', 'ci', 10.8, 'long'],
  ['demo', 'ci', 0.4, 'demo'],
  ['seeds/simulation', 'ci', 2.6, 'simulation --ci'],
  ['seeds/pairs', 'ci', 1.8, 'simulation --pairs'],
  ['seeds/missing-secret', 'ci', 1.4, 'robustness --seed 10 --minutes 0.4 --faults peer-secret-missing,rollout'],
  ['seeds/returning-node', 'ci', 1.3, 'robustness --seed 3342 --minutes 0.4 --faults link-down,pods-move'],
  ['seeds/stopped-node', 'ci', 1.5, 'robustness --seed 8477 --minutes 0.5'],
  ['cluster/main', 'ci', 6.8, 'cluster --cluster main'],
  ['cluster/deploy-twice', 'ci', 1.1, 'cluster --cluster deploy-twice'],

  // Publishing waits for these, which guard installation, upgrade and rollback, and the images on other machines.
  ['slow/package', 'release', 2.8, 'slow test/e2e/packaging/package.slow.test.ts'],
  ['slow/release', 'release', 2.5, 'slow test/e2e/packaging/release.slow.test.ts'],
  ['cluster/switch', 'release', 6, 'cluster --cluster switch'],
  ['cluster/last-release', 'release', 5, 'cluster --cluster last-release'],
  ['cluster/deploy', 'release', 5, 'cluster --cluster deploy'],
  ['cluster/guards', 'release', 6, 'cluster --cluster guards'],
  ['cluster/always-pull', 'release', 1.8, 'cluster --cluster always-pull'],
  ['cluster/deploy-one', 'release', 2.1, 'cluster --cluster deploy-one'],
  ['cluster/deploy-switch', 'release', 10.7, 'cluster --cluster deploy-switch'],
  ['cluster/package', 'release', 8, 'cluster --cluster package'],
  ['cluster/install', 'release', 5.5, 'cluster --cluster install'],
  ['kernel/5.10-amd64', 'release', 2, 'guest-nodes test/kernel/nodes/5.10-amd64.test.ts'],
  ['kernel/6.12-arm64', 'release', 2, 'guest-nodes test/kernel/nodes/6.12-arm64.test.ts'],

  ['newest-node', 'weekly', 0.1, 'newest-node'],
  ['extended', 'weekly', 14.6, 'extended'],
  ['debian/12', 'weekly', 31, 'debian bookworm'],
  ['debian/13', 'weekly', 21.5, 'debian trixie'],
  ['kernel/features', 'weekly', 4.3, `kernel ${Object.keys(KERNEL_TESTS).join(' ')}`],
  ['simulation/fixed', 'weekly', 33.8, 'simulation --release'],
  ['robustness/cpu-limit', 'weekly', 2.2, 'robustness --seed 29974 --minutes 0.3 --faults link-down --cpu-limit 50m'],
  ['robustness/kubernetes', 'weekly', 6.7, 'robustness --seed 7 --minutes 5 --cluster'],
  ['faults', 'weekly', 26.2, 'faults'],
  ['slow/bgp-router-returns', 'weekly', 7, 'slow test/interop/bgp-router-returns.slow.test.ts'],
  ['slow/burst', 'weekly', 3.5, 'slow test/e2e/endurance/burst.slow.test.ts'],
  ['slow/calico-connections', 'weekly', 1.5, 'slow test/e2e/node-agent/calico-connections.slow.test.ts'],
  ['slow/console', 'weekly', 2.5, 'slow test/e2e/inspect/console.slow.test.ts'],
  ['slow/data-planes', 'weekly', 1.7, 'slow test/e2e/node-agent/data-planes.slow.test.ts'],
  ['slow/dhcp-wire', 'weekly', 2.2, 'slow test/e2e/addresses/dhcp-wire.slow.test.ts'],
  ['slow/dhcp', 'weekly', 20.5, 'slow test/e2e/addresses/dhcp.slow.test.ts'],
  ['slow/dockerfile', 'weekly', 2, 'slow test/e2e/packaging/dockerfile.slow.test.ts'],
  ['slow/examples', 'weekly', 0.9, 'slow test/e2e/configuration/examples.slow.test.ts'],
  ['slow/firewall', 'weekly', 0.5, 'slow test/e2e/failover/firewall.slow.test.ts'],
  ['slow/hundred', 'weekly', 2.2, 'slow test/simulation/cases/hundred.slow.test.ts'],
  ['slow/keep-connections', 'weekly', 9.8, 'slow test/e2e/node-agent/keep-connections.slow.test.ts'],
  ['slow/lasting-faults', 'weekly', 2.9, 'slow test/e2e/endurance/lasting-faults.slow.test.ts'],
  ['slow/leaks', 'weekly', 3.1, 'slow test/e2e/endurance/leaks.slow.test.ts'],
  ['slow/new-key', 'weekly', 5.7, 'slow test/e2e/failover/new-key.slow.test.ts'],
  ['slow/out-of-window', 'weekly', 1.9, 'slow test/e2e/node-agent/out-of-window.slow.test.ts'],
  ['slow/other-speakers', 'weekly', 2.8, 'slow test/e2e/failover/other-speakers.slow.test.ts'],
  ['slow/page', 'weekly', 3, 'slow test/e2e/inspect/page.slow.test.ts'],
  ['slow/paused-machine', 'weekly', 0.8, 'slow test/e2e/failover/paused-machine.slow.test.ts'],
  ['slow/planted', 'weekly', 2.3, 'slow test/simulation/planted/planted.slow.test.ts'],
  ['slow/prefix-bgp', 'weekly', 0.7, 'slow test/e2e/addresses/prefix-bgp.slow.test.ts'],
  ['slow/prefix', 'weekly', 4.4, 'slow test/e2e/addresses/prefix.slow.test.ts'],
  ['slow/racks', 'weekly', 5, 'slow test/e2e/bgp/racks.slow.test.ts'],
  ['slow/status', 'weekly', 2, 'slow test/e2e/inspect/status.slow.test.ts'],
  ['slow/wait-for-client', 'weekly', 2.2, 'slow test/faults/wait-for-client.slow.test.ts'],
  ['cluster/goaway', 'weekly', 1.8, 'cluster --cluster goaway'],
  ['cluster/health', 'weekly', 18.8, 'cluster --cluster health'],
  ['cluster/iptables', 'weekly', 10.8, 'cluster --cluster iptables'],
  ['cluster/frr', 'weekly', 9.2, 'cluster --cluster frr'],
  ['cluster/k3s', 'weekly', 3, 'cluster --cluster k3s'],
  ['cluster/api', 'weekly', 1.1, 'cluster --cluster api'],
  ['cluster/files', 'weekly', 3.5, 'cluster --cluster files'],
  ['cluster/defaults', 'weekly', 3, 'cluster --cluster defaults'],
  ['cluster/removal', 'weekly', 4.5, 'cluster --cluster removal'],
  ['cluster/deploy-plan', 'weekly', 4, 'cluster --cluster deploy-plan'],
  ['cluster/deploy-off', 'weekly', 4.8, 'cluster --cluster deploy-off'],
  ['cluster/oldest', 'weekly', 3.6, 'cluster --cluster oldest'],
  ['cluster/oldest-deploy', 'weekly', 4.3, 'cluster --cluster oldest-deploy'],
  ['cluster/quiet', 'weekly', 15.9, 'cluster --cluster quiet'],
  ['cluster/operator', 'weekly', 8, 'cluster --cluster operator'],
  ['cluster/planes', 'weekly', 4.4, 'cluster --cluster planes'],
  ['cluster/keeping', 'weekly', 4.2, 'cluster --cluster keeping'],
  ['cluster/keeping-ipt', 'weekly', 3.2, 'cluster --cluster keeping-ipt'],
  ['cluster/servers', 'weekly', 5.5, 'cluster --cluster servers'],
  ['cluster/backends', 'weekly', 2, 'cluster --cluster backends'],
  ['cluster/workers', 'weekly', 5.1, 'cluster --cluster workers'],
  ['cluster/pair', 'weekly', 3.5, 'cluster --cluster pair'],
  ['cluster/ingress', 'weekly', 5.5, 'cluster --cluster ingress'],
  ['cluster/ingress-servers', 'weekly', 6.3, 'cluster --cluster ingress-servers'],
  ['cluster/firewalls', 'weekly', 2.6, 'cluster --cluster firewalls'],
  ['cluster/dhcp', 'weekly', 3, 'cluster --cluster dhcp'],
  ['cluster/addresses', 'weekly', 6.6, 'cluster --cluster addresses'],
  ['cluster/prefix', 'weekly', 2.2, 'cluster --cluster prefix'],
  ['cluster/diagnose', 'weekly', 33.2, 'cluster --cluster diagnose'],
  ['cluster/values', 'weekly', 6.7, 'cluster --cluster values'],
  ['cluster/versions', 'weekly', 15, 'cluster --cluster versions'],
  ['cluster/second-day', 'weekly', 14, 'cluster --cluster second-day'],
  ['cluster/switch-charts', 'weekly', 21, 'cluster --cluster switch-charts'],
  ['cluster/switch-git', 'weekly', 11.8, 'cluster --cluster switch-git'],
  ['cluster/switch-manifests', 'weekly', 15, 'cluster --cluster switch-manifests'],
  ['cluster/upstream', 'weekly', 5.5, 'cluster --cluster upstream'],
  ['cluster/access', 'weekly', 1.2, 'cluster --cluster access'],
  ['cluster/rollout', 'weekly', 3.9, 'cluster --cluster rollout'],
  ['cluster/test-command', 'weekly', 5.2, 'cluster --cluster test-command'],
  ['cluster/forecast', 'weekly', 12.6, 'cluster --cluster forecast'],
  ['cluster/test-frr-k8s', 'weekly', 2.5, 'cluster --cluster test-frr-k8s'],
  ['cluster/open', 'weekly', 3.6, 'cluster --cluster open'],
  ['cluster/flaps', 'weekly', 4, 'cluster --cluster flaps'],
  ['cluster/returning', 'weekly', 1.6, 'cluster --cluster returning'],
  ['cluster/fail-back', 'weekly', 2.8, 'cluster --cluster fail-back'],
  ['cluster/sharing', 'weekly', 3.1, 'cluster --cluster sharing'],
  ['cluster/records', 'weekly', 5.4, 'cluster --cluster records'],
  ['cluster/release', 'weekly', 23.3, 'cluster --cluster release'],
  ['cluster/modes', 'weekly', 22.4, 'cluster --cluster modes'],
  ['upstream/workers', 'weekly', 13.7, 'upstream --cluster workers'],
  ['upstream/three-servers', 'weekly', 9.5, 'upstream --cluster three-servers'],
  ['upstream/behind-ingress', 'weekly', 7.4, 'upstream --cluster behind-ingress'],
  ['upstream/cut-off', 'weekly', 7.4, 'upstream --cluster cut-off'],
  ['upstream/four-nodes', 'weekly', 2.5, 'upstream --cluster four-nodes'],
  ['upstream/two-nodes', 'weekly', 10, 'upstream --cluster two-nodes'],
  ['upstream/firewall', 'weekly', 4.5, 'upstream --cluster firewall'],
  ['upstream/only-images', 'weekly', 2, 'upstream --cluster only-images'],
  ['upstream/one-node', 'weekly', 3.6, 'upstream --cluster one-node'],
  ['simulation/fresh', 'weekly', 30, 'simulation --minutes 30'],
  ['robustness/fresh', 'weekly', 11.4, 'robustness --minutes 10'],
]

export interface Part {
  readonly name: string
  readonly tier: Tier
  /** Undefined if nobody has measured the part yet. */
  readonly minutes?: number | undefined
  readonly needs?: string | undefined
  /** A bash command that installs what it needs. */
  readonly command: string
}

export const PARTS: readonly Part[] = TABLE.map(([name, tier, minutes, call]) => {
  const [runnerName, ...args] = call.split(' ')
  const runner = RUNNERS[runnerName as RunnerName]
  return { name, tier, minutes, needs: needOf(runner, args), command: commandOf(runner, args) }
})

export function partsOf(tier: Tier): Part[] {
  return PARTS.filter(part => TIERS.indexOf(part.tier) <= TIERS.indexOf(tier))
}

/** A name is that of a part, or of a group such as `cluster`. */
export function isNamed(part: Part, name: string): boolean {
  return part.name === name || part.name.startsWith(`${name}/`)
}
