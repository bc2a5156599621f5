/** Turns a dashboard into Grafana's JSON model. */
import * as common from '@grafana/grafana-foundation-sdk/common'
import * as grafana from '@grafana/grafana-foundation-sdk/dashboard'
import { DataqueryBuilder, PromQueryFormat } from '@grafana/grafana-foundation-sdk/prometheus'
import { PanelBuilder as Stat } from '@grafana/grafana-foundation-sdk/stat'
import { PanelBuilder as StateTimeline } from '@grafana/grafana-foundation-sdk/statetimeline'
import { PanelBuilder as Table } from '@grafana/grafana-foundation-sdk/table'
import { PanelBuilder as TimeSeries } from '@grafana/grafana-foundation-sdk/timeseries'
import type { Dashboard, Panel } from './dashboards.ts'

const DATASOURCE = { type: 'prometheus', uid: '$datasource' }
const GRID_COLUMNS = 24
const TAGS = ['metallb']

export function grafanaModel({ name, title, rows }: Dashboard): grafana.Dashboard {
  const namespace = new grafana.QueryVariableBuilder('namespace')
    .label('Namespace of MetalLB')
    .datasource(DATASOURCE)
    .query('label_values(metallb_build_info, namespace)')
    .refresh(grafana.VariableRefresh.OnTimeRangeChanged)
  const others = new grafana.DashboardLinkBuilder('MetalLB').type(grafana.DashboardLinkType.Dashboards).tags(TAGS)
  const dashboard = new grafana.DashboardBuilder(`MetalLB / ${title}`)
    .uid(`metallb-${name}`)
    .tags(TAGS)
    .time({ from: 'now-3h', to: 'now' })
    .refresh('1m')
    .tooltip(grafana.DashboardCursorSync.Crosshair)
    .link(others.includeVars(true).keepTime(true))
    .withVariable(new grafana.DatasourceVariableBuilder('datasource').label('Data source').type('prometheus'))
    .withVariable(namespace)
  let id = 0
  for (const row of rows)
    for (const panel of row) {
      const builder = visualization(panel).title(panel.title).description(panel.help).datasource(DATASOURCE)
      dashboard.withPanel(builder.id(++id).span(GRID_COLUMNS / row.length))
    }
  return dashboard.build()
}

function visualization(panel: Panel): Stat | TimeSeries | StateTimeline | Table {
  const query = new DataqueryBuilder().refId('A').expr(panel.expr)
  switch (panel.kind) {
    case 'number':
      return stat(query)
        .unit(panel.unit ?? 'none')
        .colorMode(common.BigValueColorMode.None)
    case 'problems':
      return stat(query).thresholds(colors('green', 'red'))
    case 'graph':
      return new TimeSeries()
        .withTarget(query.range().legendFormat(panel.legend))
        .legend(new common.VizLegendOptionsBuilder().showLegend(true))
        .unit(panel.unit ?? 'short')
        .min(0)
    case 'states':
      return states(panel.words).withTarget(query.range().legendFormat(panel.legend))
    case 'table':
      return table(panel).withTarget(query.instant().format(PromQueryFormat.Table))
  }
}

function stat(query: DataqueryBuilder): Stat {
  return new Stat()
    .withTarget(query.instant())
    .reduceOptions(new common.ReduceDataOptionsBuilder().calcs(['lastNotNull']))
    .graphMode(common.BigValueGraphMode.None)
    .height(4)
}

function colors(belowOne: string, fromOne: string): grafana.ThresholdsConfigBuilder {
  return new grafana.ThresholdsConfigBuilder().mode(grafana.ThresholdsMode.Absolute).steps([
    { value: null, color: belowOne },
    { value: 1, color: fromOne },
  ])
}

function states([bad, good]: readonly [string, string]): StateTimeline {
  const options = { 0: { text: bad, color: 'red' }, 1: { text: good, color: 'green' } }
  return (
    new StateTimeline()
      // Thresholds would replace the words.
      .colorScheme(new grafana.FieldColorBuilder().mode(grafana.FieldColorModeId.Fixed))
      .mappings([{ type: grafana.MappingType.ValueToText, options }])
      .mergeValues(true)
  )
}

function table({ columns, value, unit = 'short' }: Extract<Panel, { kind: 'table' }>): Table {
  const names = value === undefined ? columns : [...columns, 'Value']
  const indexByName = Object.fromEntries(names.map((name, index) => [name, index]))
  return new Table()
    .withTransformation({ id: 'filterFieldsByName', options: { include: { names } } })
    .withTransformation({ id: 'organize', options: { indexByName, renameByName: { Value: value } } })
    .overrideByFieldType('number', [{ id: 'unit', value: unit }])
    .filterable(true)
    .noValue('none')
}
