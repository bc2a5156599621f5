/** `metallbctl convert`: BGPPeers between their versions, and the pre-0.13 ConfigMap to objects. */

import { printError } from '../../../adapters/system/terminal.ts'
import { writeAtomically } from '../../../adapters/system/text-file.ts'
import {
  type BGPPeerResource,
  type BGPPeerV1Beta1Resource,
  checkSchema,
  isOurs,
  toV1Beta1,
  toV1Beta2,
} from '../../../api/index.ts'
import { formatProblem } from '../../../core/config/index.ts'
import { type KubeObject, objectKey } from '../../../core/kubernetes/object.ts'
import { Failed } from '../../../inspect/failed.ts'
import { type FileObject, misreadLines } from '../../../inspect/files/index.ts'
import { convertSource, documents } from '../../configmaptocrs/convert.ts'
import { BadSource } from '../../configmaptocrs/old-config.ts'
import { readSource } from '../../configmaptocrs/read-source.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { readFiles } from '../files.ts'
import { runCommand } from '../run-command.ts'
import { FILES } from '../shared-flags.ts'

const FLAGS = {
  ...FILES,
  to: { type: 'string', choices: ['v1beta1', 'v1beta2'], help: 'target version of BGPPeers' },
  'only-data': { type: 'boolean', help: 'configmap: the file contains only the configuration, without the ConfigMap' },
  namespace: { type: 'string', short: 'n', value: 'NAME', help: 'configmap: namespace of the created objects' },
  output: { type: 'string', short: 'o', value: 'FILE', help: 'output file; not written if the conversion fails' },
} as const satisfies Flags

type Values = Given<typeof FLAGS>['values']

/**
 * Exit codes: 0 converted; 1 cannot be converted, and nothing is written; 2 a file is not readable or writable; 3
 * usage.
 */
export const CONVERT: Command<typeof FLAGS> = {
  name: 'convert',
  forms: ['-f FILE|DIR|-… --to v1beta1|v1beta2 [-o FILE]', 'configmap -f FILE|- [-o FILE]'],
  examples: ['configmap -f config.yaml -o metallb.yaml', '-f peers.yaml --to v1beta2'],
  words: ['configmap'],
  flags: FLAGS,
  async run({ values, positionals: [what, ...others] }) {
    const configMap = what === 'configmap'
    const files = [...(values.file ?? []), ...(configMap || what === undefined ? [] : [what]), ...others]
    const [first] = files
    if (first === undefined) throw new UsageError('no file is given (-f)')
    if (configMap && files.length > 1) throw new UsageError('convert one ConfigMap at a time')
    if (!configMap && values.to === undefined) throw new UsageError('give --to v1beta1 or --to v1beta2')
    const text = configMap
      ? convertOld(first, values)
      : convertPeers(readFiles(files, { expandsHelm: false }).written, values.to!)
    if (values.output === undefined || values.output === '-') process.stdout.write(text)
    else writeAtomically(values.output, text)
    return EXIT.ok
  },
}

export const convertCommand = (args: readonly string[]) => runCommand(CONVERT, args)

function convertOld(file: string, { namespace, 'only-data': onlyData = false }: Values): string {
  const note = (line: string) => printError(`${line}\n`)
  try {
    return convertSource(readSource(file), { namespace, onlyData }, () => {}, note)
  } catch (error) {
    if (!(error instanceof BadSource)) throw error
    throw new Failed(`failed to generate resources: ${error.message}`, {}, { cause: error })
  }
}

function convertPeers(written: readonly FileObject[], to: string): string {
  const problems = written.flatMap(one => [...misreadLines(one), ...problemsOf(one)])
  if (problems.length > 0) throw new Failed(problems.join('\n'))
  return documents(written.map(({ object }) => (isPeer(object) ? convertPeer(object, to) : object)))
}

function isPeer(object: KubeObject): boolean {
  return object.kind === 'BGPPeer' && isOurs(object)
}

function problemsOf({ object, place }: FileObject): string[] {
  if (!isPeer(object)) return []
  const errors = checkSchema(object).filter(({ severity }) => severity === 'error')
  return errors.map(finding => {
    const { file, line, column } = place(finding.path)
    return `${file}:${line}:${column}: ${formatProblem({ kind: 'BGPPeer', ...object.metadata, ...finding })}`
  })
}

function convertPeer(object: KubeObject, to: string): KubeObject {
  if (object.apiVersion === `metallb.io/${to}`) return object
  if (to === 'v1beta2') return toV1Beta2(object as BGPPeerV1Beta1Resource)
  const { spec = { myASN: 0 } } = object as BGPPeerResource
  const converted = toV1Beta1({ ...object, spec })
  const lost = Object.entries(spec).filter(([name, value]) => isSet(value) && !(name in (converted.spec ?? {})))
  if (lost.length > 0) {
    const names = lost.map(([name]) => name).join(', ')
    printError(
      `warning: BGPPeer ${objectKey(object.metadata)}: ` +
        `these fields do not exist in v1beta1 and are dropped: ${names}\n`,
    )
  }
  return converted
}

function isSet(value: unknown): boolean {
  return typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value)
}
