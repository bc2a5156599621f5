import type { ClusterPrograms } from '../../ports/index.ts'
import { type BundledFiles, CHARTS } from './bundled-files.ts'
import { exec, requireProgram } from './programs.ts'

/** `metallbctl` is the script that Node runs for that program. */
export function clusterPrograms(kubeconfig: string, metallbctl: string, files: BundledFiles): ClusterPrograms {
  const flags = ['--kubeconfig', kubeconfig]
  return {
    run(program, args, options) {
      // The arguments of kubectl may end with a command for a Pod, and those of metallbctl begin with its own.
      if (program === 'metallbctl') return exec([process.execPath, metallbctl, ...args, ...flags], options)
      return exec([program, ...flags, ...args], options)
    },
    requireHelm: () => requireProgram('helm'),
    chartFolder: name => files.pathOf(CHARTS[name]),
  }
}
