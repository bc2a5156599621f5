/** Writes the alerts as a PrometheusRule, as a template of the chart, and as a table for the guide. */
import { stringify } from 'yaml'
import { type Alert, alertsOf, type Installation, KUSTOMIZE } from './alerts.ts'

const yaml = (value: unknown) => stringify(value, { lineWidth: 0, singleQuote: true })

function ruleOf({ name, expr, for: duration, summary, description, hasMessage }: Alert) {
  return { alert: name, expr, for: duration, annotations: { summary, description, message: hasMessage && description } }
}

export function prometheusRule(): string {
  const rules = alertsOf(KUSTOMIZE).map(alert => ({ ...ruleOf(alert), labels: { severity: alert.severity } }))
  return yaml({
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata: { name: 'metallb', namespace: KUSTOMIZE.namespace, labels: { app: 'metallb' } },
    spec: { groups: [{ name: 'metallb.rules', rules }] },
  })
}

/** Helm and Prometheus both use {{ }}. Helm's expressions stand in << >> until those of Prometheus are quoted. */
const CHART: Installation = {
  namespace: '<<$.Release.Namespace>>',
  jobs: '<<$jobs>>',
  upstreamScope: '<<$jobs>>',
  pools: '<<include "metallb.alert.pools" $alert>>',
  thresholds: [{ percent: '<<.percent>>', severity: 'warning' }],
}

export function chartTemplate(): string {
  return `{{- define "metallb.alerts" }}
{{- $jobs := include "metallb.alert.jobs" . }}
${alertsOf(CHART).map(chartRule).join('\n')}
{{- end }}
`
}

/** `with` skips an alert without values, as after `helm upgrade --reuse-values` from a chart that lacked it. */
function chartRule(alert: Alert): string {
  const blocks = [
    `with $alert := .Values.prometheus.prometheusRule.${alert.key}`,
    alert.needs ? `if and .enabled $.Values.${alert.needs}.enabled` : 'if .enabled',
    ...(alert.key === 'addressPoolUsage' ? ['range .thresholds'] : []),
  ]
  const rule = yaml([ruleOf(alert)])
    .replace(/{{.*?}}/g, '{{ `$&` }}')
    .replaceAll('{<<', '{{ "{" }}<<') // Helm cannot parse three braces
    .replace(/<<(.*?)>>/g, '{{ $1 }}')
  return [
    ...blocks.map(block => `{{- ${block} }}`),
    `${rule}  {{- include "metallb.alert.labels" . | nindent 2 }}`,
    '{{- end }}'.repeat(blocks.length),
  ].join('\n')
}

export function alertTable(): string {
  const rows = alertsOf(KUSTOMIZE).map(
    alert => `| \`${alert.name}\` | ${alert.firesWhen} | ${alert.for ?? ''} | ${alert.severity} | \`${alert.key}\` |\n`,
  )
  return `| alert | fires when | for | severity | key in the chart |\n| --- | --- | --- | --- | --- |\n${rows.join('')}`
}
