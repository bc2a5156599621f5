/** What the chart tells its Job, by flags and in a Secret. The installer reads the same from the rendered chart. */
import { sha256 } from '../../adapters/system/hash.ts'
import { BGP_MODES, type SecretResource } from '../../api/index.ts'
import { type Entries, SECRET, type Settings } from '../../control/configure/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
// The folder's index would also load the YAML parser into the Job.
import { lossFinder } from '../../inspect/plan/losses.ts'
import { KubeError } from '../../ports/index.ts'
import { commonFlags } from '../common-flags.ts'
import type { FlagValues } from '../flags.ts'

export const FLAGS = {
  kubeconfig: commonFlags.kubeconfig,
  namespace: { type: 'string', default: 'metallb-system', help: 'namespace of MetalLB' },
  'bgp-type': { type: 'string', default: 'native', help: `whose rules apply: ${BGP_MODES.join(', ')}` },
  'strict-native': { type: 'bool', default: false, help: 'as for the controller' },
  'lb-class': { type: 'string', default: '', help: 'as for the controller' },
  'ignore-exclude-lb': { type: 'bool', default: false, help: 'as for the speaker' },
  'accept-loss': { type: 'string', default: '', help: 'the code from a refusal, which permits that change' },
  rollback: { type: 'bool', default: false, help: 'skip a change that would harm a Service, and do not fail' },
} as const

export type Flags = FlagValues<typeof FLAGS>

export function settingsOf(flags: Flags): Settings {
  const options = { hash: sha256, lbClass: flags['lb-class'], ignoreExcludeLb: flags['ignore-exclude-lb'] }
  return {
    namespace: flags.namespace,
    parse: { mode: BGP_MODES.find(mode => mode === flags['bgp-type']), strictNative: flags['strict-native'] },
    consent: flags['accept-loss'],
    lossFinder: cluster => lossFinder(cluster, options),
  }
}

/** src/control/configure/README.md describes the keys. */
export function entriesIn({ data = {} }: SecretResource): Entries {
  const formerKey = ['former', 'applied'].find(key => key in data)
  return { wanted: objectsIn(data, 'objects'), former: formerKey ? objectsIn(data, formerKey) : [] }
}

function objectsIn(data: Readonly<Record<string, string>>, key: string): KubeObject[] {
  try {
    // In Helm's values, null removes a field.
    return JSON.parse(Buffer.from(data[key] ?? '', 'base64').toString(), (_, value) => value ?? undefined)
  } catch {
    // The parser's message could quote a password.
    throw new KubeError('INVALID', `the key "${key}" of the Secret ${SECRET} does not hold JSON`)
  }
}
