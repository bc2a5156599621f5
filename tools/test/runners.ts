/** The programs that run tests, and what each needs. A script such as `npm run test:cluster` calls one of them. */

/** Each need has a function in tools/needs.sh, such as `install_for_lab`. */
type Need = 'quick' | 'lab' | 'faults' | 'long' | 'slow' | 'cluster' | 'kernel' | 'guest_nodes' | 'mutation'

export interface Runner {
  readonly needs?: Need
  readonly program: string
}

export const RUNNERS = {
  static: { program: 'bash tools/dev.sh static' },
  demo: { needs: 'lab', program: 'bash tools/demo.sh' },
  unit: { program: 'node tools/test/run-tests.ts unit' },
  quick: { needs: 'quick', program: 'node tools/test/run-tests.ts quick' },
  long: { needs: 'long', program: 'node tools/test/run-tests.ts long' },
  extended: { needs: 'long', program: 'node tools/test/run-tests.ts extended' },
  e2e: { needs: 'long', program: 'node tools/test/run-tests.ts e2e' },
  slow: { needs: 'slow', program: 'node tools/test/run-tests.ts slow' },
  timers: { needs: 'slow', program: 'node tools/test/run-tests.ts timers' },
  simulation: { program: 'node test/simulation/run.ts' },
  robustness: { needs: 'lab', program: 'node test/robustness/run.ts' },
  faults: { needs: 'faults', program: 'node test/faults/run.ts' },
  cluster: { needs: 'cluster', program: 'node test/cluster/run.ts' },
  upstream: { needs: 'cluster', program: 'node test/upstream/run.ts' },
  kernel: { needs: 'kernel', program: 'node tools/kernel/run.ts' },
  'guest-nodes': { needs: 'guest_nodes', program: 'node tools/test/run-tests.ts guest-nodes' },
  debian: { program: 'bash test/fresh-debian/run.sh' },
  mutation: { needs: 'mutation', program: 'node tools/mutation/run.ts' },
} as const satisfies Record<string, Runner>

export type RunnerName = keyof typeof RUNNERS

/** The robustness test runs in the lab, and with `--cluster` on Kubernetes. */
export function needOf({ needs }: Runner, args: readonly string[]): Need | undefined {
  return args.includes('--cluster') ? 'cluster' : needs
}

const quoted = (word: string) => `'${word.replaceAll("'", "'\\''")}'`

/** The shell command that installs what a runner needs, and then starts it. */
export function commandOf(runner: Runner, args: readonly string[]): string {
  const need = needOf(runner, args)
  return [
    'source tools/needs.sh',
    ...(need ? [`install_for_${need}`] : []),
    // Tests start the daemons from the bundle, which takes a third of the time.
    'node tools/build.ts --if-stale >/dev/null',
    ['exec', runner.program, ...args.map(quoted)].join(' '),
  ].join('; ')
}
