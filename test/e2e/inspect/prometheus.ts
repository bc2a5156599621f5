/**
 * Prometheus on the control machine of a lab. It scrapes controller and speakers as the ServiceMonitors describe it.
 */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { type Lab, waitFor } from '../../../src/lab/index.ts'
import { Daemons } from '../../framework/daemon.ts'
import { RULES } from '../../framework/deploy/monitoring.ts'

const LISTEN = '127.0.0.1:9090'
const ACCOUNT = `
apiVersion: v1
kind: Namespace
metadata: { name: monitoring }
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: prometheus-k8s, namespace: monitoring }
---
`

type Labels = Readonly<Record<string, string>>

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
  readonly #lab: Lab

  constructor(lab: Lab) {
    super(lab.control.netns)
    this.#lab = lab
  }

  /** The rules are those of deploy/prometheus, but wait for one second instead of minutes. */
  async start(): Promise<void> {
    const { dir } = this
    const rules = RULES.map(rule => ({ ...rule, for: rule.for && '1s' }))
    const config = {
      global: { scrape_interval: '1s', evaluation_interval: '250ms' },
      rule_files: ['rules.json'],
      scrape_configs: [await this.#scrapeConfig()],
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

  async #scrapeConfig(): Promise<object> {
    const { control, plan } = this.#lab
    const target = (job: string, pod: string, address: string) => ({
      targets: [`${address}:9120`],
      labels: { job, pod, container: job, namespace: 'metallb-system', service: `${job}-monitor-service` },
    })
    return {
      job_name: 'metallb',
      scheme: 'https',
      honor_labels: true,
      tls_config: { insecure_skip_verify: true },
      authorization: { credentials: await this.#token() },
      static_configs: [
        target('controller', 'controller', control.address),
        ...plan.nodes.map(({ name, mgmt }) => target('speaker', `speaker-${name}`, mgmt)),
      ],
    }
  }

  /** A token with only the permissions that deploy/prometheus grants. */
  async #token(): Promise<string> {
    await this.#lab.apply(ACCOUNT + readFileSync('deploy/prometheus/common/rbac.yaml', 'utf8'))
    const path = '/api/v1/namespaces/monitoring/serviceaccounts/prometheus-k8s/token'
    const { stdout, stderr, code } = await this.#lab.kubectl(['create', '--raw', path, '-f', '-'], { input: '{}' })
    assert.equal(code, 0, stderr)
    return JSON.parse(stdout).status.token
  }
}
