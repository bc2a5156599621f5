/** Commands on a machine of a lab or cluster that must succeed. `Host.exec` only returns the exit code. */
import { inside, must } from '../../../src/lab/index.ts'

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
