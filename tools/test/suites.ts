/** The test files of each suite. */
import { globSync, readFileSync } from 'node:fs'

const isSlow = (file: string) => file.endsWith('.slow.test.ts')
const allFiles = (...patterns: string[]) => globSync(patterns).sort()
const files = (...patterns: string[]) => allFiles(...patterns).filter(file => !isSlow(file))

const unit = files('src/**/*.test.ts', 'test/{contract,framework,fuzz,robustness,simulation,upstream}/**/*.test.ts')
/** The longest files are those of interop, so they start first. */
const e2e = [...files('test/interop/**/*.test.ts'), ...files('test/e2e/**/*.test.ts', 'test/faults/*.test.ts')]

/** These need Helm, Prometheus, actionlint, gpg or upstream's charts. */
const withPrograms = files(
  'test/contract/**/{deploy-switch,helm*,operator-helm,monitoring,newest-upstream,upstream-files,workflows}.test.ts',
  'test/contract/**/{chart-in-git,kustomization,official-node,status-roles}.test.ts',
)
/** These simulate whole clusters. */
const simulations = files(
  'test/simulation/cases/*.test.ts',
  'src/protocols/{heartbeat/ring,memberlist/simulation}.test.ts',
)
/** A Service gets an address, is reached by layer 2 and by BGP, and survives the failure of its node. */
const mainScenarios = files('test/e2e/**/{bgp,service}.test.ts')
const quick = [...mainScenarios, ...unit.filter(file => !withPrograms.includes(file) && !simulations.includes(file))]
/** These take long, and test options and tools that a change elsewhere seldom breaks. */
const extended = files(
  'test/interop/{bfd,bfd-echo,frr-mode}.test.ts',
  'test/interop/bgp-{add-path,keepalive,listen,llgr,misbehaving}.test.ts',
  'test/e2e/**/{explain-outage,image,layer2-options,majority,monitoring,page}.test.ts',
  'test/e2e/**/{kubectl,kubectl-configuration,lab,lab-command,lab-guide}.test.ts',
)
/** These slow files mostly wait for timers, so they wait side by side in one part. The longest start first. */
const timers = [
  ...allFiles('test/**/{bgp-router-returns,new-key,prefix}.slow.test.ts'),
  ...allFiles('test/**/{calico-connections,data-planes,lasting-faults,other-speakers}.slow.test.ts'),
]
const guestNodes = files('test/kernel/nodes/*.test.ts')

export const SUITES: Readonly<Record<string, readonly string[]>> = {
  unit,
  e2e,
  /** `npm test` */
  quick,
  /** What `npm run test:all` adds, beside the real cluster. */
  long: [...e2e, ...unit].filter(file => !quick.includes(file) && !extended.includes(file)),
  /** `npm test -- extended`, for which CI has no time. */
  extended,
  /** `npm run test:slow`. CI has no time for them. */
  slow: allFiles('{src,test}/**/*.test.ts').filter(isSlow),
  timers,
  /** The images under other kernels, in QEMU. */
  'guest-nodes': guestNodes,
  /** test/cluster/run.ts names the files, because each needs a certain cluster. */
  cluster: [],
}

/** The runner that installs no more than these files need. */
export function runnerOfFiles(chosen: readonly string[]): 'unit' | 'quick' | 'slow' | 'guest-nodes' {
  const existing = allFiles(...chosen)
  if (existing.some(file => guestNodes.includes(file))) return 'guest-nodes'
  const needsAtMostLab = (file: string) => /^(src|test\/simulation)\//.test(file) || quick.includes(file)
  if (!existing.every(needsAtMostLab)) return 'slow'
  return existing.some(needsPrograms) ? 'quick' : 'unit'
}

/** A test that needs a program or a network namespace says so in its reason to be skipped. */
function needsPrograms(file: string): boolean {
  return e2e.includes(file) || /whyNo(?!Linux)/.test(readFileSync(file, 'utf8'))
}
