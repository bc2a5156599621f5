/** The code that is mutated, and the tests that may notice it. Each part has a score of its own. */
import { globSync, readFileSync } from 'node:fs'

export interface Part {
  readonly name: string
  readonly sources: readonly string[]
  readonly tests: readonly string[]
  /** If it is not the usual one. */
  readonly requiredPercent?: number
}

/** The share of mutants that the tests of each part must kill. */
export const REQUIRED_PERCENT = 85

/** A mutant is active in one process only, and must not reach a real network. */
const LEAVES_THE_PROCESS = /from '(node:(child_process|worker_threads|net|tls|dgram|https?)|[./]+(src\/)?lab\/.*)'/

function sources(...patterns: string[]): string[] {
  return globSync(patterns)
    .filter(file => !file.endsWith('.test.ts'))
    .sort()
}

function tests(...patterns: string[]): string[] {
  return globSync(patterns.map(pattern => `${pattern}.test.ts`))
    .filter(file => !LEAVES_THE_PROCESS.test(readFileSync(file, 'utf8')))
    .sort()
}

const LISTED: readonly Part[] = [
  // In the score of a large part, weak tests of these four would not show.
  {
    name: 'forecast',
    sources: sources('src/inspect/status/forecast/*.ts'),
    tests: tests('src/inspect/status/**/*'),
  },
  {
    name: 'git',
    sources: sources('src/install/plan/git/*.ts'),
    tests: tests('src/install/plan/git/*', 'test/contract/install/*', 'test/contract/deploy/deploy-switch'),
  },
  {
    name: 'restores',
    sources: sources(
      'src/core/allocator/{restore,outdated,missing-pool}.ts',
      'src/control/controller/services/{restore,grace-periods}.ts',
      'src/control/shared/awaited-versions.ts',
    ),
    tests: tests('src/core/allocator/*', 'src/control/controller/services/*', 'src/control/shared/*'),
  },
  {
    name: 'ownership',
    sources: sources('src/control/speaker/layer2/ownership/*.ts'),
    tests: tests('src/control/speaker/layer2/**/*'),
  },
  {
    name: 'core',
    sources: sources('src/core/**/*.ts'),
    tests: tests(
      'src/{core,api,inspect}/**/*',
      'src/control/controller/{services,pool-status,notices,webhooks}/*',
      'src/control/shared/**/*',
      'src/control/speaker/{announce,layer2,return-path,service-status}/*',
      'src/apps/cli/**/*',
    ),
  },
  {
    name: 'inspect',
    sources: sources('src/inspect/*.ts', 'src/inspect/!(failover-test)/**/*.ts'),
    tests: tests('src/{inspect,page}/**/*', 'src/apps/cli/**/*'),
  },
  {
    name: 'operator',
    sources: sources('src/control/operator/**/*.ts'),
    tests: tests('src/{control,apps}/operator/**/*', 'test/contract/deploy/operator!(-helm)'),
  },
  {
    name: 'probe',
    sources: sources('src/control/speaker/probe/**/*.ts', 'src/apps/speaker/features/probe-route.ts'),
    tests: tests('src/control/speaker/probe/**/*', 'src/apps/speaker/features/probe*'),
  },
  {
    name: 'dead-nodes',
    sources: sources('src/control/shared/dead-nodes/*.ts'),
    tests: tests('src/control/shared/dead-nodes/*'),
  },
  {
    name: 'membership',
    sources: sources('src/control/speaker/membership/*.ts'),
    tests: tests('src/control/speaker/membership/*'),
  },
  {
    name: 'announce',
    sources: sources('src/control/speaker/{announce,layer2,lifecycle}/*.ts'),
    tests: tests('src/control/speaker/{announce,layer2,lifecycle}/**/*'),
  },
  {
    name: 'clients',
    sources: sources('src/control/speaker/layer2/clients/*.ts'),
    tests: tests('src/control/speaker/layer2/clients/*'),
  },
  {
    name: 'configure',
    sources: sources('src/control/configure/*.ts'),
    tests: tests('src/{control,apps}/configure/*'),
  },
  {
    name: 'install',
    sources: sources('src/install/**/*.ts'),
    tests: tests('src/install/**/*', 'test/contract/install/command', 'test/contract/deploy/deploy-*'),
    // The tests with Helm, kustomize and real clusters cover much of it, and cannot count here.
    requiredPercent: 70,
  },
  {
    name: 'failover-test',
    sources: sources('src/inspect/failover-test/**/*.ts'),
    tests: tests('src/inspect/failover-test/**/*'),
  },
]

/** A file belongs to the first part that lists it. */
export const PARTS: readonly Part[] = LISTED.map(part => ({
  ...part,
  sources: part.sources.filter(file => LISTED.find(({ sources }) => sources.includes(file)) === part),
}))
