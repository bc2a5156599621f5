/** Every part of the tests. `npm test -- NAME`, CI, `npm run test:release` and GitHub's jobs all go by this table. */
import { basename } from 'node:path'
import { CLUSTERS } from '../../test/cluster/clusters.ts'
import { COMPARED_CLUSTERS } from '../../test/upstream/clusters.ts'
import { KERNEL_TESTS } from '../kernel/tests.ts'
import { commandOf, needOf, RUNNERS, type RunnerName } from './runners.ts'
import { SUITES } from './suites.ts'

/** When a part must pass. Each tier includes those before it. */
export const TIERS = ['commit', 'ci', 'release'] as const
export type Tier = (typeof TIERS)[number]

type Row = readonly [name: string, runner: `${RunnerName}${string}`]

const slowAlone = SUITES.slow!.filter(file => !SUITES.timers!.includes(file))

/** No part draws fresh inputs, so that a commit does not pass or fail by chance. */
const TABLE: readonly Row[] = [
  ['static', 'static'],
  ['quick', 'quick'],
  ['long', 'long'],
  ['demo', 'demo'],
  ['seeds/simulation', 'simulation --ci'],
  ['seeds/pairs', 'simulation --pairs'],
  ['seeds/handovers', 'simulation --handovers sample'],
  ['seeds/missing-secret', 'robustness --seed 10 --minutes 0.4 --faults peer-secret-missing,rollout'],
  ['seeds/returning-node', 'robustness --seed 3342 --minutes 0.4 --faults link-down,pods-move'],
  ['seeds/stopped-node', 'robustness --seed 8477 --minutes 0.5'],
  ['extended', 'extended'],
  ['debian/12', 'debian bookworm --busy 0'],
  ['debian/13', 'debian trixie'],
  ['simulation/fixed', 'simulation --release'],
  ['simulation/handovers', 'simulation --handovers all'],
  ['robustness/cpu-limit', 'robustness --seed 29974 --minutes 0.3 --faults link-down --cpu-limit 50m'],
  ['robustness/kubernetes', 'robustness --seed 7 --minutes 5 --cluster'],
  ['faults', 'faults'],
  ['kernel/features', `kernel ${Object.keys(KERNEL_TESTS).join(' ')}`],
  ...SUITES['guest-nodes']!.map((file): Row => [`kernel/${basename(file, '.test.ts')}`, `guest-nodes ${file}`]),
  ['slow/timers', 'timers'],
  ...slowAlone.map((file): Row => [`slow/${basename(file, '.slow.test.ts')}`, `slow ${file}`]),
  ...CLUSTERS.map(({ name }): Row => [`cluster/${name}`, `cluster --cluster ${name}`]),
  ...COMPARED_CLUSTERS.map(({ name }): Row => [`upstream/${name}`, `upstream --cluster ${name}`]),
]

const IN_CI = ['static', 'quick', 'long', 'demo', 'seeds', 'cluster/main', 'cluster/deploy-twice']

/** These guard installation, upgrade and rollback, and the images on other machines. */
export const ON_OWN_CODE: readonly string[] = [
  ...IN_CI,
  'slow/package',
  'slow/release',
  'cluster/switch',
  'cluster/last-release',
  'cluster/deploy',
  'cluster/guards',
  'cluster/always-pull',
  'cluster/deploy-one',
  'cluster/deploy-switch',
  'cluster/package',
  'cluster/install',
  'kernel/5.10-amd64',
  'kernel/6.12-arm64',
]

export interface Part {
  readonly name: string
  readonly tier: Tier
  /** The part must pass on the release's own code. Any other part must pass once after the version was set. */
  readonly needsOwnCode: boolean
  readonly needs?: string | undefined
  /** A bash command that installs what it needs. */
  readonly command: string
}

export const PARTS: readonly Part[] = TABLE.map(([name, call]) => {
  const [runnerName, ...args] = call.split(' ')
  const runner = RUNNERS[runnerName as RunnerName]
  const needsOwnCode = isAmong(name, ON_OWN_CODE)
  return { name, tier: tierOf(name), needsOwnCode, needs: needOf(runner, args), command: commandOf(runner, args) }
})

function tierOf(name: string): Tier {
  if (name === 'quick') return 'commit'
  return isAmong(name, IN_CI) ? 'ci' : 'release'
}

export function partsOf(tier: Tier): Part[] {
  return PARTS.filter(part => TIERS.indexOf(part.tier) <= TIERS.indexOf(tier))
}

/** Each of `names` is that of a part, or of a group such as `cluster`. */
export function isAmong(part: string, names: readonly string[]): boolean {
  return names.some(name => part === name || part.startsWith(`${name}/`))
}
