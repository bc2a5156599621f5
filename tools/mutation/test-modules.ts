/** A stand-in for `node:test`, which can run a test only once in a process. */
import { mock } from 'node:test'
import { attempt } from './attempt.ts'
import type { Bundle, Imports } from './bundle.ts'

type Body = (context?: object) => unknown
type Declaration = [name: string, body: Body] | [name: string, options: { skip?: unknown }, body: Body]

const HOOKS = ['before', 'after', 'beforeEach', 'afterEach'] as const

/** A file, or a `describe` in it. */
type Group = Record<(typeof HOOKS)[number], Body[]>

export interface Test {
  readonly name: string
  readonly body: Body
  /** From the file inwards. */
  readonly groups: readonly Group[]
}

/** For the import of a file, and for its hooks. */
const IMPORT_LIMIT_MS = 5000

const newGroup = (): Group => ({ before: [], after: [], beforeEach: [], afterEach: [] })

/** One instance of all modules. Test files are imported on first use, and their tests run any number of times. */
export class TestModules {
  readonly #imports: Imports
  readonly #testsByFile = new Map<string, Test[]>()
  readonly #started = new Set<Group>()
  /** Of the file that is being imported. */
  #tests: Test[] = []
  #groups: Group[] = []

  constructor(bundle: Bundle) {
    const test = unlessSkipped((name, body) => this.#tests.push({ name, body, groups: [...this.#groups] }))
    const describe = unlessSkipped((_name, body) => {
      this.#groups.push(newGroup())
      body()
      this.#groups.pop()
    })
    const hooks = HOOKS.map(hook => [hook, (body: Body) => this.#groups.at(-1)![hook].push(body)])
    this.#imports = bundle({ test, describe, mock, ...Object.fromEntries(hooks) })
  }

  async testsOf(file: string): Promise<readonly Test[]> {
    if (!this.#testsByFile.has(file)) {
      this.#tests = []
      this.#groups = [newGroup()]
      await attempt(this.#imports[file]!, IMPORT_LIMIT_MS)
      this.#testsByFile.set(file, this.#tests)
    }
    return this.#testsByFile.get(file)!
  }

  /** Runs those `before` hooks of the test that have not run yet. */
  async prepare({ groups }: Test): Promise<void> {
    for (const group of groups.filter(group => !this.#started.has(group))) {
      this.#started.add(group)
      for (const hook of group.before) await attempt(hook, IMPORT_LIMIT_MS)
    }
  }

  /** Rejects if the test fails. */
  async run({ body, groups }: Test, limitMs: number): Promise<void> {
    const cleanups = groups.flatMap(group => group.afterEach).reverse()
    const ownCleanups: Body[] = []
    const context = { mock, after: (cleanup: Body) => ownCleanups.push(cleanup) }
    try {
      for (const step of [...groups.flatMap(group => group.beforeEach), body])
        await attempt(() => step(context), limitMs)
    } finally {
      mock.reset()
      for (const cleanup of [...cleanups, ...ownCleanups]) await attempt(cleanup, limitMs)
    }
  }

  /** Runs the `after` hooks. Their failures do not count: they only remove temporary files and the like. */
  async close(): Promise<void> {
    const groups = [...this.#testsByFile.values()].flat().flatMap(test => test.groups)
    for (const group of [...new Set(groups)].reverse())
      for (const hook of group.after) await attempt(hook, IMPORT_LIMIT_MS).catch(() => {})
  }
}

function unlessSkipped(declare: (name: string, body: Body) => void) {
  return (...declaration: Declaration) => {
    if (declaration.length === 2) declare(...declaration)
    else if (!declaration[1].skip) declare(declaration[0], declaration[2])
  }
}
