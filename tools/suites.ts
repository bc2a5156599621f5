/** The test files of each suite. */
import { globSync } from 'node:fs'

const files = (...patterns: string[]) => globSync(patterns).sort()

const unit = files('src/**/*.test.ts', 'test/contract/**/*.test.ts', 'test/fuzz/**/*.test.ts')
const e2e = files('test/e2e/**/*.test.ts', 'test/interop/**/*.test.ts')

/** These simulate large clusters, or need Helm, Prometheus or actionlint. */
const slowUnit = files(
  'src/testing/cluster/hundred*.test.ts',
  'test/contract/{helm*,operator-helm,monitoring,workflows}.test.ts',
)
const mainScenarios = files('test/e2e/{allocation,bgp,explain,ipv6,kubectl,plan,service,webhooks}.test.ts')
const quick = [...mainScenarios, ...unit.filter(file => !slowUnit.includes(file))]

export const SUITES: Readonly<Record<string, readonly string[]>> = {
  unit,
  e2e,
  /** `npm test` */
  quick,
  /** What `npm run test:all` adds, beside the real cluster. */
  long: [...unit, ...e2e].filter(file => !quick.includes(file)),
  /** test/cluster/run.ts names the files, because each needs a certain cluster. */
  cluster: [],
}
