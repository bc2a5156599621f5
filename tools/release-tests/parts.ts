/** Everything that must pass before a release. A part is the unit that is run again after a failure. */
import { basename } from 'node:path'
import { CLUSTERS } from '../../test/cluster/clusters.ts'
import { COMPARED_CLUSTERS } from '../../test/upstream/clusters.ts'
import { SUITES } from '../suites.ts'

export interface Part {
  readonly name: string
  /** A shell command that installs what it needs. */
  readonly command: string
}

const TEST = 'bash tools/test.sh'

export const PARTS: readonly Part[] = [
  ...['static', 'quick', 'long', 'seeds', 'kernel'].map(name => ({ name, command: `${TEST} ${name}` })),
  { name: 'simulation', command: 'npm run simulate -- --minutes 30' },
  ...SUITES.slow!.map(file => ({ name: `slow/${basename(file, '.slow.test.ts')}`, command: `${TEST} slow ${file}` })),
  ...CLUSTERS.map(({ name }) => ({ name: `cluster/${name}`, command: `${TEST} cluster --cluster ${name}` })),
  ...COMPARED_CLUSTERS.map(({ name }) => ({ name: `upstream/${name}`, command: `${TEST} upstream --cluster ${name}` })),
]
