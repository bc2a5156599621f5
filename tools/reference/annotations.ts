import { type Annotation, USER_ANNOTATIONS, WRITTEN_ANNOTATIONS } from '../../src/api/index.ts'
import { table } from './markdown.ts'
import { ADDED, marked } from './upstream.ts'

export function annotationsPage(): string[] {
  return [
    '# Annotations, labels and conditions',
    'Each is an annotation unless it says otherwise. ' +
      `Values are strings, so quote numbers and \`true\` in YAML. ${ADDED}`,
    '## Set by you',
    'On a pool, peer or advertisement, an invalid value makes the configuration invalid, as in any other field. ' +
      'Those without † also work with the deprecated prefix `metallb.universe.tf/`, which gives a Warning event.',
    tableOf(USER_ANNOTATIONS),
    '## Written by MetalLB',
    tableOf(WRITTEN_ANNOTATIONS),
  ]
}

function tableOf(annotations: readonly Annotation[]): string {
  const rows = annotations.map(({ name, subdomain = '', on, type, value, help, guide }) => [
    marked(`${subdomain}metallb.io/${name}`),
    type ? `${on} (${type})` : on,
    typeof value === 'string' ? value : value.join(' to '),
    guide ? `${help} [Guide](../${guide})` : help,
  ])
  return table(['key', 'on', 'value', 'meaning'], rows)
}
