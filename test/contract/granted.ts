/** What the Roles grant to controller and speaker, and why they grant some verbs that these do not use. */
import { readFileSync } from 'node:fs'
import { parseManifests } from './manifests.ts'

export type Daemon = 'controller' | 'speaker'

interface Rule {
  readonly resources: readonly string[]
  readonly verbs: readonly string[]
}

/** The Role pod-lister is bound to both, as upstream's is. */
const ROLES: Readonly<Record<string, readonly Daemon[]>> = {
  'metallb-system:controller': ['controller'],
  controller: ['controller'],
  'metallb-system:speaker': ['speaker'],
  'pod-lister': ['controller', 'speaker'],
}

/** docs/COMPATIBILITY.md has the same list. */
const REASONS: Readonly<Record<string, string>> = {
  'update secrets': 'earlier releases and upstream write the certificate with it, also during an upgrade or a rollback',
  'update validatingwebhookconfigurations': "upstream's controller writes the caBundle with it",
  'update customresourcedefinitions': "upstream's controller writes the caBundle with it",
  'delete configurationstates': 'with OwnerReferencesPermissionEnforcement, changing the owner of an object needs it',
}

/** The granted verbs that are neither used nor have a reason. `used` has texts such as `patch services/status`. */
export function needlessRights(used: Readonly<Record<Daemon, ReadonlySet<string>>>): string[] {
  const objects = parseManifests(readFileSync('deploy/manifests/rbac.yaml', 'utf8'))
  return objects
    .filter(({ kind }) => kind.endsWith('Role'))
    .flatMap(role => {
      const { name } = role.metadata
      const isUsed = (right: string) => ROLES[name]!.some(daemon => used[daemon].has(right))
      // `get` shows nothing that `list` does not show, and upstream's programs use it.
      const isNeeded = (right: string) => isUsed(right) || isUsed(right.replace(/^get /, 'list ')) || right in REASONS
      return (role as unknown as { rules: Rule[] }).rules
        .flatMap(({ resources, verbs }) => resources.flatMap(resource => verbs.map(verb => `${verb} ${resource}`)))
        .filter(right => !isNeeded(right))
        .map(right => `${name}: ${right}`)
    })
}
