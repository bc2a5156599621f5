import { PHASES, PROBLEMS } from '../../src/inspect/diagnose/index.ts'
import { table } from './markdown.ts'

export function problemsPage(): string[] {
  const rows = (phase: string) =>
    [...PROBLEMS.values()]
      .filter(problem => problem.phase === phase)
      .map(({ code, anchor, seen, unless }) => [
        `[\`${code}\`](../guide/troubleshooting.md#${anchor})`,
        unless === undefined ? seen : `${seen}; not if ${unless}`,
      ])
  return [
    '# Problems that `metallbctl diagnose` names',
    'The code is `problem` in the output of `-o json`, and links to the step of the troubleshooting guide. ' +
      'The phases are in the order in which they are checked, and an earlier failure explains later symptoms.',
    ...PHASES.flatMap(phase => [`## ${phase}`, table(['code', 'evidence'], rows(phase))]),
  ]
}
