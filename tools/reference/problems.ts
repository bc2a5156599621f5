import { PHASES, PROBLEMS } from '../../src/inspect/diagnose/index.ts'
import { table } from './markdown.ts'

export function problemsPage(): string[] {
  const rows = (phase: string) =>
    [...PROBLEMS.values()]
      .filter(problem => problem.phase === phase)
      .map(({ code, anchor, seen, unless, explains = [] }) => [
        `[\`${code}\`](../guide/troubleshooting.md#${anchor})`,
        unless === undefined ? seen : `${seen}; not if ${unless}`,
        explains.map(effect => `\`${effect}\``).join(', '),
      ])
  return [
    '# Problems that `metallbctl diagnose` names',
    'The code is `problem` in the output of `-o json`, and links to the step of the troubleshooting guide. ' +
      'A problem that explains another one that is found takes its place in the headline.',
    ...PHASES.flatMap(phase => [`## ${phase}`, table(['code', 'evidence', 'explains'], rows(phase))]),
  ]
}
