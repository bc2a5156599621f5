/** Finds a missing permission in the output of kubectl or Helm. */

/** The API server's words. Helm may quote them, and then escapes their quotation marks. */
const FORBIDDEN =
  /User "([^"]+)" cannot (\w+) resource "([^"]+)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?/

/** One sentence in place of output that has such a refusal. Any other output is returned as it is. */
export function explainForbidden(output: string): string {
  const [, user, verb, resource, group, namespace] = FORBIDDEN.exec(output.replaceAll('\\"', '"')) ?? []
  if (user === undefined) return output
  const name = group ? `${resource}.${group}` : resource
  const scope = namespace === undefined ? 'the whole cluster' : `the namespace ${namespace}`
  return `the user ${user} lacks the permission to ${verb} ${name} in ${scope}`
}

/** Whether this is such a sentence. */
export const lacksPermission = (message: string): boolean => /^the user \S+ lacks the permission/.test(message)
