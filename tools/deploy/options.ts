/** The command line of `npm run deploy`. */
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { BITS, parseAddress, parseAddressEntry } from '../../src/core/ip/index.ts'
import { parseRegistry } from '../release/options.ts'
import { IMPORT_IMAGE } from './import.ts'

export const USAGE = `usage: npm run deploy -- --addresses RANGE [OPTION…]
       npm run deploy -- --switch [OPTION…]
       npm run deploy -- --images-only [OPTION…]

Installs MetalLB with high availability, or upgrades what it has installed or taken over.

  --addresses RANGE     free addresses for Services, such as 192.168.1.240-250; may be repeated
  --switch              take over upstream's Helm release or manifests, with their settings
  --images-only         only bring the images to the nodes or the registry, and print their names
  --kubeconfig FILE     as for kubectl
  --context NAME        as for kubectl
  --import-image IMAGE  the busybox that imports the images, as root on each node (default ${IMPORT_IMAGE})
  --registry HOST/PATH  push the images there (default: as in the last run, or import them into each node)
  --pull-secret         store your login for that registry in the cluster, for the nodes
  --plain-http          for a registry without TLS, or with a certificate that cannot be verified
  --set NAME=VALUE      a value for Helm; may be repeated
  -f, --values FILE     a file of values for Helm; may be repeated
  --dry-run             check the cluster and show the plan, but change nothing
  --yes                 do not ask`

export interface Options {
  /** The user's values, as arguments for Helm. */
  readonly valueArgs: readonly string[]
  /** Whether this command line has the addresses, and not only a file or the installed values. */
  readonly hasAddresses: boolean
  readonly wantsSwitch: boolean
  readonly isImagesOnly: boolean
  readonly kubeconfig: string | undefined
  readonly context: string | undefined
  readonly importImage: string
  readonly registry: string | undefined
  readonly wantsPullSecret: boolean
  readonly isPlainHttp: boolean
  readonly isDryRun: boolean
  readonly isConfirmed: boolean
}

/** Throws what is wrong. Relative paths count from `folder`, where the user is. */
export function parseOptions(args: string[], folder: string): Options {
  const { values } = parseArgs({
    args,
    options: {
      addresses: { type: 'string', multiple: true, default: [] },
      switch: { type: 'boolean', default: false },
      'images-only': { type: 'boolean', default: false },
      kubeconfig: { type: 'string' },
      context: { type: 'string' },
      'import-image': { type: 'string', default: IMPORT_IMAGE },
      registry: { type: 'string' },
      'pull-secret': { type: 'boolean', default: false },
      'plain-http': { type: 'boolean', default: false },
      set: { type: 'string', multiple: true, default: [] },
      values: { type: 'string', short: 'f', multiple: true, default: [] },
      'dry-run': { type: 'boolean', default: false },
      yes: { type: 'boolean', default: false },
    },
  })
  const addresses = values.addresses.flatMap(list => list.split(',')).map(poolEntryOf)
  const valueArgs = [
    ...values.values.flatMap(file => ['--values', resolve(folder, file)]),
    ...values.set.flatMap(value => ['--set', value]),
    ...(addresses.length > 0 ? ['--set', `addresses={${addresses.join()}}`] : []),
  ]
  if (values['images-only'] && (values.switch || valueArgs.length > 0))
    throw new Error('--images-only installs nothing, so it takes no --switch, --addresses, --set or --values')
  return {
    valueArgs,
    hasAddresses: valueArgs.some(arg => /(^|,)addresses[=[]/.test(arg)),
    wantsSwitch: values.switch,
    isImagesOnly: values['images-only'],
    kubeconfig: values.kubeconfig === undefined ? undefined : resolve(folder, values.kubeconfig),
    context: values.context,
    importImage: values['import-image'],
    registry: values.registry === undefined ? undefined : parseRegistry(values.registry),
    wantsPullSecret: values['pull-secret'],
    isPlainHttp: values['plain-http'],
    isDryRun: values['dry-run'],
    isConfirmed: values.yes,
  }
}

/** Writes out what a pool does not accept: a single address, and a range such as 192.168.1.240-250. */
function poolEntryOf(typed: string): string {
  const text = typed.trim()
  const address = parseAddress(text)
  if (address !== undefined) return `${text}/${BITS[address.family]}`
  const entry = text.replace(/^((?:\d+\.){3})(\d+) *- *(\d+)$/, '$1$2-$1$3')
  const parsed = parseAddressEntry(entry)
  if ('error' in parsed) throw new Error(`--addresses ${text}: ${parsed.error}`)
  return entry
}
