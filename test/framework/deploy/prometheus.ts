/** Prometheus in a network namespace. It scrapes controller and speakers as the ServiceMonitors describe it. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { waitFor } from '../../../src/lab/index.ts'
import { Daemons } from '../daemon.ts'
import { RULES } from './monitoring.ts'

const LISTEN = '127.0.0.1:9090'
/** The account monitoring/prometheus-k8s, with only the permissions that deploy/prometheus grants. */
export const PROMETHEUS_ACCOUNT = `
apiVersion: v1
kind: Namespace
metadata: { name: monitoring }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: prometheus-k8s, namespace: monitoring }
---
${readFileSync('deploy/prometheus/common/rbac.yaml', 'utf8')}`

type Labels = Readonly<Record<string, string>>

export interface Target {
  readonly job: string
  readonly pod: string
  readonly address: string
}

export interface Sample {
  readonly metric: Labels
  readonly value: readonly [seconds: number, value: string]
}

export interface RuleState {
  readonly name: string
  readonly state: 'inactive' | 'pending' | 'firing'
  readonly lastError?: string
  readonly alerts: readonly { readonly annotations: Labels }[]
}

export class Prometheus extends Daemons {
  /** The rules are those of deploy/prometheus, but wait for one second instead of minutes. */
  async start(targets: readonly Target[], token: string): Promise<void> {
    const { dir } = this
    const rules = RULES.map(rule => ({ ...rule, for: rule.for && '1s' }))
    const config = {
      global: { scrape_interval: '1s', evaluation_interval: '250ms' },
      rule_files: ['rules.json'],
      scrape_configs: [scrapeConfig(targets, token)],
    }
    writeFileSync(`${dir}/rules.json`, JSON.stringify({ groups: [{ name: 'metallb', rules }] }))
    writeFileSync(`${dir}/config.json`, JSON.stringify(config))
    const files = [`--config.file=${dir}/config.json`, `--storage.tsdb.path=${dir}/data`]
    this.spawn(['prometheus', ...files, `--web.listen-address=${LISTEN}`, '--web.enable-admin-api'])
    await waitFor(async () => (await this.#curl('-/ready')).includes('is Ready'), 'Prometheus to be ready')
  }

  async query(expr: string): Promise<Sample[]> {
    const { data, error } = JSON.parse(await this.#curl('api/v1/query', `query=${expr}`))
    assert.equal(error, undefined, `${expr}: ${error}`)
    return data.result
  }

  async rules(): Promise<RuleState[]> {
    return JSON.parse(await this.#curl('api/v1/rules')).data.groups[0].rules
  }

  async deleteSamples(): Promise<void> {
    assert.equal(await this.#curl('api/v1/admin/tsdb/delete_series', 'match[]={job!=""}'), '')
  }

  #curl(path: string, field?: string): Promise<string> {
    const form = field === undefined ? [] : ['--data-urlencode', field]
    return this.output(['curl', '-s', '--noproxy', '*', ...form, `http://${LISTEN}/${path}`])
  }
}

function scrapeConfig(targets: readonly Target[], token: string): object {
  return {
    job_name: 'metallb',
    scheme: 'https',
    honor_labels: true,
    tls_config: { insecure_skip_verify: true },
    authorization: { credentials: token },
    static_configs: targets.map(({ job, pod, address }) => ({
      targets: [`${address}:9120`],
      labels: { job, pod, container: job, namespace: 'metallb-system', service: `${job}-monitor-service` },
    })),
  }
}
