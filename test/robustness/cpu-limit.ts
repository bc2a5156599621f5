import { writeFileSync } from 'node:fs'
import type { NodePlan } from '../../src/lab/index.ts'
import { createCgroup, limitCpu, removeCgroup } from '../framework/kubernetes/setup/cgroups.ts'

/** Gives each speaker of a lab a CPU limit, as `resources.limits.cpu` does. Dispose of it after they have ended. */
export class CpuLimit implements AsyncDisposable {
  readonly #millicores: number
  readonly #cgroups = new Set<string>()

  constructor(millicores: number) {
    this.#millicores = millicores
  }

  apply({ netns: cgroup }: NodePlan, pid: number): void {
    this.#cgroups.add(cgroup)
    for (const file of createCgroup(cgroup)) writeFileSync(file, String(pid))
    limitCpu(cgroup, this.#millicores / 1000)
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const cgroup of this.#cgroups) await removeCgroup(cgroup)
  }
}
