/** `metallb configure`, which the chart runs in a Job. It prints plain lines, because users read its log. */
import { Connection, CredentialsError, KubeClient, loadAccess } from '../../adapters/kube/index.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { systemRandom } from '../../adapters/system/random.ts'
import { configure, InvalidValues, LossRefused } from '../../control/configure/index.ts'
import { KubeError } from '../../ports/index.ts'
import { parseFlags, usage } from '../flags.ts'
import { entriesIn, FLAGS, type Flags, settingsOf } from './input.ts'

const EXPECTED_ERRORS = [InvalidValues, LossRefused, KubeError, CredentialsError]

/** Exit code 1: the values are not in effect; 2: usage. */
export async function main(args: readonly string[]): Promise<number> {
  const parsed = parseFlags(FLAGS, args, process.env)
  if (parsed.kind === 'error') print(parsed.message)
  if (parsed.kind !== 'run') {
    print(usage('configure', FLAGS))
    return parsed.kind === 'error' ? 2 : 0
  }
  try {
    await run(parsed.flags)
    return 0
  } catch (error) {
    if (!EXPECTED_ERRORS.some(type => error instanceof type)) throw error
    print(`The configuration in the values cannot be applied:\n${(error as Error).message}`)
    return 1
  }
}

async function run(flags: Flags): Promise<void> {
  const access = await loadAccess({ kubeconfig: flags.kubeconfig })
  const kube = new KubeClient(new Connection({ access, clock, userAgent: 'metallb-configure' }), systemRandom)
  await configure({ ...settingsOf(flags), kube, clock, isRollback: flags.rollback, entriesIn, print })
}

function print(line: string): void {
  process.stderr.write(`${line}\n`)
}
