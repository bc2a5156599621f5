/** The command line of `metallbctl install`, which is also that of `npm run deploy`. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  checksNamed,
  IMPORT_IMAGE,
  isRegistry,
  type Options,
  parseRegistry,
  poolEntryOf,
} from '../../../install/index.ts'
import { type Description, type Flags, type Given, UsageError } from '../command.ts'

const FLAGS = {
  addresses: {
    type: 'string',
    multiple: true,
    value: 'RANGE',
    help: 'free addresses for Services, such as 192.168.1.240-250',
  },
  switch: {
    type: 'boolean',
    help: "take over upstream's installation with its settings, or print the change for the tool that manages it",
  },
  images: {
    type: 'string',
    value: 'SOURCE',
    help: 'a registry (HOST/PATH) that has the images, or an OCI archive or layout with them',
  },
  'images-only': { type: 'boolean', help: 'only bring the images to the nodes or the registry, and print their names' },
  'import-image': {
    type: 'string',
    value: 'IMAGE',
    default: IMPORT_IMAGE,
    help: 'the busybox that imports the images, as root on each node',
  },
  registry: {
    type: 'string',
    value: 'HOST/PATH',
    help: 'push the images there (default: as in the last run, or import them into each node)',
  },
  'pull-secret': { type: 'boolean', help: 'store your login for the registry in the cluster, for the nodes' },
  'plain-http': { type: 'boolean', help: 'push without TLS, or without verifying the certificate' },
  set: { type: 'string', multiple: true, value: 'NAME=VALUE', help: 'a value for Helm' },
  values: { type: 'string', short: 'f', multiple: true, value: 'FILE', help: 'a file of values for Helm' },
  'skip-check': {
    type: 'string',
    multiple: true,
    value: 'NAME',
    help: 'go on although this check fails, or all. An error has its name in brackets',
  },
  verbose: { type: 'boolean', help: 'also show the Roles, all notes, the Helm command and the status' },
  'dry-run': { type: 'boolean', help: 'check the cluster and show the plan, but change nothing' },
  yes: { type: 'boolean', help: 'do not ask' },
  kubeconfig: { type: 'string', value: 'FILE', help: 'as for kubectl', isForConnection: true },
  context: { type: 'string', value: 'NAME', help: 'as for kubectl', isForConnection: true },
} as const satisfies Flags

export const INSTALL: Description<typeof FLAGS> = {
  name: 'install',
  forms: ['--addresses RANGE [flags]', '--switch [flags]', '--images-only [flags]'],
  examples: ['--addresses 192.168.1.240-250', '--switch --dry-run'],
  flags: FLAGS,
}

export interface InstallOptions extends Options {
  readonly kubeconfig: string | undefined
  readonly context: string | undefined
  /** Where the user is. */
  readonly folder: string
}

/** Relative paths count from `folder`, where the user is. @throws UsageError */
export function optionsOf(given: Given<typeof FLAGS>, folder: string): InstallOptions {
  try {
    return readOptions(given, folder)
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error })
  }
}

function readOptions({ values, positionals }: Given<typeof FLAGS>, folder: string): InstallOptions {
  if (positionals.length > 0) throw new Error(`unexpected argument '${positionals[0]}'`)
  const { addresses = [], set = [], values: files = [], 'skip-check': skipped = [] } = values
  const entries = addresses.flatMap(list => list.split(',')).map(poolEntryOf)
  const fileArgs = files.flatMap(file => ['--values', resolve(folder, file)])
  const valueArgs = [
    ...fileArgs,
    ...set.flatMap(value => ['--set', value]),
    ...(entries.length > 0 ? ['--set', `addresses={${entries.join()}}`] : []),
  ]
  if (values['images-only'] && (values.switch || valueArgs.length > 0))
    throw new Error('--images-only installs nothing, so it takes no --switch, --addresses, --set or --values')
  return {
    valueArgs,
    fileArgs,
    folder,
    hasAddresses: valueArgs.some(arg => /(^|,)addresses[=[]/.test(arg)),
    wantsSwitch: values.switch ?? false,
    isImagesOnly: values['images-only'] ?? false,
    images: values.images === undefined ? undefined : imagesOf(values.images, folder),
    kubeconfig: values.kubeconfig === undefined ? undefined : resolve(folder, values.kubeconfig),
    context: values.context,
    importImage: values['import-image'],
    registry: values.registry === undefined ? undefined : parseRegistry(values.registry),
    wantsPullSecret: values['pull-secret'] ?? false,
    isPlainHttp: values['plain-http'] ?? false,
    skippedChecks: skipped.flatMap(list => list.split(',')).flatMap(checksNamed),
    isVerbose: values.verbose ?? false,
    isDryRun: values['dry-run'] ?? false,
    isConfirmed: values.yes ?? false,
  }
}

/** An absolute path, or a registry. The name of a missing archive would also pass for that of a host. */
function imagesOf(text: string, folder: string): string {
  const path = resolve(folder, text)
  if (text !== '' && existsSync(path)) return path
  if (isRegistry(text) && !/\.(tar|tgz|gz)$/.test(text)) return parseRegistry(text)
  throw new Error(`--images ${text}: there is no such file, and a registry is HOST/PATH, without a scheme or a tag`)
}
