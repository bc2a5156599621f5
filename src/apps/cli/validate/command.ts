/** `metallbctl validate`: finds problems in files, in a cluster, or in a cluster after applying files. */

import { print, printError } from '../../../adapters/system/terminal.ts'
import type { BgpMode } from '../../../api/index.ts'
import { counted } from '../../../core/text/words.ts'
import { installationIn, readLive } from '../../../inspect/source/index.ts'
import {
  type CheckOptions,
  check,
  checkCluster,
  type Difference,
  difference,
  requireObjects,
  type Verdict,
  withDroppedFields,
} from '../../../inspect/validate/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { DECISION_FLAGS } from '../decision-flags.ts'
import { readFiles } from '../files.ts'
import { buildAdvice } from '../kustomization.ts'
import { openCluster } from '../live.ts'
import { runCommand } from '../run-command.ts'
import { CLUSTER, FILES, INSTALLATION_ONLY, OUTPUT } from '../shared-flags.ts'
import { differenceText, verdictJson, verdictText } from './print.ts'

const FLAGS = {
  ...FILES,
  live: { type: 'boolean', help: 'check the configuration of the cluster' },
  diff: { type: 'boolean', help: 'show what applying the files would change in the cluster' },
  strict: { type: 'boolean', help: 'also fail on a warning' },
  'bgp-mode': {
    type: 'string',
    default: 'native',
    choices: ['native', 'frr', 'frr-k8s'],
    help: 'also check the rules of this BGP mode',
  },
  'strict-native': { type: 'boolean', help: "reject what upstream's native BGP mode rejects" },
  'lb-class': DECISION_FLAGS['lb-class'],
  ...INSTALLATION_ONLY,
  ...CLUSTER,
  ...OUTPUT,
} as const satisfies Flags

type Values = Given<typeof FLAGS>['values']

/**
 * Exit codes: 0 valid; 1 not valid, or a warning with `--strict`; 2 a file is not readable; 3 usage; 4 the cluster does
 * not answer.
 */
export const VALIDATE: Command<typeof FLAGS> = {
  name: 'validate',
  forms: ['-f FILE|DIR|-…', '--live', '--diff -f FILE|DIR|-…'],
  examples: ['-f metallb.yaml', '--diff -f metallb.yaml'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const file = [...(values.file ?? []), ...positionals]
    if (values.diff ? values.live || file.length === 0 : Boolean(values.live) === file.length > 0)
      throw new UsageError('give files (-f), --live, or --diff with files')
    const { valid, problems } = await validate({ ...values, file })
    if (!valid) return EXIT.failed
    if (!values.strict || problems.length === 0) return EXIT.ok
    printError(`metallbctl validate: --strict fails on ${counted(problems.length, 'warning')}\n`)
    return EXIT.failed
  },
}

export const validateCommand = (args: readonly string[]) => runCommand(VALIDATE, args)

async function validate(values: Values & { file: string[] }): Promise<Verdict> {
  const { file } = values
  const kube = values.live || values.diff ? (await openCluster(values)).kube : undefined
  const namespace = await installationIn(values['metallb-namespace'] ?? values.namespace, kube)
  const mode = values['bgp-mode'] as BgpMode
  const { written, notes, kustomization } = readFiles(file)
  const duplicateHint = kustomization && `if this is a patch, ${buildAdvice(kustomization)}`
  const options: CheckOptions = {
    mode,
    strictNative: values['strict-native'],
    lbClass: values['lb-class'],
    namespace,
    duplicateHint,
    needsKustomize: kustomization !== undefined,
  }
  if (!values.live) requireObjects(written, notes)
  if (kube === undefined) return printVerdict(withNotes(check(written, options), notes), values)
  const live = await readLive(kube, namespace)
  if (!values.diff) return printVerdict(await withDroppedFields(checkCluster(live, options), kube), values)
  const found = difference(live, written, options)
  return printDifference({ ...found, after: withNotes(found.after, notes) }, values)
}

function withNotes(verdict: Verdict, notes: readonly string[]): Verdict {
  return { ...verdict, notes: [...notes, ...verdict.notes] }
}

function printVerdict(verdict: Verdict, { output }: Values): Verdict {
  print(output === 'json' ? json(verdictJson(verdict)) : verdictText(verdict))
  return verdict
}

function printDifference(found: Difference, { output }: Values): Verdict {
  const { before, after, changes, config } = found
  const body = { ...verdictJson(after), validBefore: before.valid, changes, configDiff: config }
  print(output === 'json' ? json(body) : differenceText(found) + verdictText(after))
  return after
}

function json(body: object): string {
  return `${JSON.stringify(body, null, 2)}\n`
}
