/** The alerts and panels as they are in deploy/. */
import { globSync, readFileSync } from 'node:fs'
import { parse } from 'yaml'

export interface Rule {
  readonly alert: string
  readonly expr: string
  readonly for?: string
}

export const RULES: readonly Rule[] = parse(readFileSync('deploy/prometheus/common/alerts.yaml', 'utf8')).spec.groups[0]
  .rules

interface GrafanaPanel {
  readonly title: string
  readonly targets: readonly [{ readonly expr: string; readonly legendFormat?: string }]
  readonly transformations?: readonly [{ readonly options: { readonly include: { readonly names: string[] } } }]
}

export interface Panel {
  readonly title: string
  /** With values for Grafana's variables. */
  readonly expr: string
  /** The text of a series: its legend or its columns, and its value. */
  readonly format: string
}

export const PANELS: readonly Panel[] = globSync('deploy/grafana/*.json')
  .flatMap((file): GrafanaPanel[] => JSON.parse(readFileSync(file, 'utf8')).panels)
  .map(({ title, targets: [{ expr, legendFormat = '' }], transformations }) => ({
    title,
    expr: expr
      .replaceAll('$namespace', 'metallb-system')
      .replaceAll('$__rate_interval', '2m')
      .replaceAll('$__range', '3h'),
    format:
      transformations?.[0].options.include.names.map(name => `{{${name}}}`).join(' ') ?? `${legendFormat} {{Value}}`,
  }))
