/** Reasons to skip tests. Of these only the kernel counts in CI; for any other the functions throw. */
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { isAbsolute } from 'node:path'
import { missingCapabilities } from '../../src/lab/host/privilege.ts'
import { isInstalled } from '../../src/lab/host/tools.ts'

/** For tests that make native calls, read /proc, or use other addresses of 127.0.0.0/8 than 127.0.0.1. */
export function whyNoLinux(): string | undefined {
  return process.platform === 'linux' ? undefined : reported('needs Linux, such as that of the dev container')
}

/** For tests that create network namespaces. */
export function whyNoRoot(): string | undefined {
  if (mayCreateNamespaces()) return undefined
  return whyNoLinux() ?? reported(process.getuid?.() === 0 ? 'needs a privileged container' : 'needs root')
}

/** In a container that is not privileged, even root may not. */
export function mayCreateNamespaces(): boolean {
  return process.platform === 'linux' && missingCapabilities().length === 0
}

/** Each program is a name that is looked up in PATH, or an absolute path. */
export function whyNotInstalled(...programs: readonly string[]): string | undefined {
  const missing = programs.filter(program => !(isAbsolute(program) ? existsSync(program) : isInstalled(program)))
  return missing.length === 0 ? undefined : reported(`not installed: ${missing.join(', ')}`)
}

/** The flavours in deploy/ need Kustomize 5. */
export function whyNoKustomize(): string | undefined {
  const { stdout } = spawnSync('kubectl', ['version', '--client'], { encoding: 'utf8' })
  const major = Number(/^Kustomize Version: v(\d+)/m.exec(stdout ?? '')?.[1])
  return major >= 5 ? undefined : reported('not installed: kubectl 1.27 or newer')
}

/** For the tests of tools/kernel/tests.ts. */
export function kernelLacks(feature: string): string {
  return `the kernel lacks ${feature}: npm run test:kernel runs this test`
}

function reported(reason: string): string {
  if (process.env.CI) throw new Error(`in CI no test may be skipped: ${reason}`)
  return reason
}
