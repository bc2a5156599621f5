/** Commands for a lab or cluster. Those on a machine reject if they fail, which `Host.exec` does not. */
import { inside, must } from '../../../src/lab/index.ts'

/** The bundle of the command line tool, which users run. */
export const METALLBCTL = [process.execPath, 'dist/metallbctl.cjs']

interface Machine {
  readonly netns: string
}

/** Runs a script that ends at its first failure, and returns its output. */
export function sh({ netns }: Machine, script: string): Promise<string> {
  return must([...inside(netns), 'sh', '-ec', script])
}

/** Each setting is like `net.ipv4.ip_forward=1`. */
export async function sysctl({ netns }: Machine, ...settings: string[]): Promise<void> {
  await must([...inside(netns), 'sysctl', '-qw', ...settings])
}
