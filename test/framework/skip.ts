/** Reasons to skip tests. In CI only the kernel is a reason; for any other the functions throw. */
import { existsSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import { isInstalled } from '../../src/lab/tools.ts'

export function whyNoRoot(): string | undefined {
  return process.getuid?.() === 0 ? undefined : reported('needs root')
}

/** Each program is a name that is looked up in PATH, or an absolute path. */
export function whyNotInstalled(...programs: readonly string[]): string | undefined {
  const missing = programs.filter(program => !(isAbsolute(program) ? existsSync(program) : isInstalled(program)))
  return missing.length === 0 ? undefined : reported(`not installed: ${missing.join(', ')}`)
}

/** For the tests of tools/kernel/tests.ts. */
export function kernelLacks(feature: string): string {
  return `the kernel lacks ${feature}: npm run test:kernel runs this test`
}

function reported(reason: string): string {
  if (process.env.CI) throw new Error(`in CI no test may be skipped: ${reason}`)
  return reason
}
