import type { Lab } from '../../src/lab/index.ts'

/** What the first speaker has logged about real-time scheduling. Some machines refuse it in spite of SYS_NICE. */
export function schedulingOf(lab: Lab): string {
  const [, message] = /"msg":"([^"]*real-time scheduling[^"]*)"/.exec(lab.logs('speaker-node1')) ?? []
  return message ?? 'the speaker has logged nothing about real-time scheduling'
}
