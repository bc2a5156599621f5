/** The kernels and processors on which the images are tested. */
import { nodeKernel, nodePrograms } from '../../framework/programs.ts'

export interface Platform {
  /** By its name in images. */
  readonly architecture: 'amd64' | 'arm64'
  /** The files of Debian's package of the kernel. */
  readonly kernel: string
  /** The files of the programs that set the node up. */
  readonly programs: string
  readonly qemu: string
  readonly machine: string
  readonly cpu: string
  readonly console: string
  /** What the running node must report. */
  readonly expected: { readonly release: RegExp; readonly pageKiB: number }
}

/** Debian 11's kernel, on the processor that Proxmox long gave its guests by default. It lacks SSE4 and AVX. */
export const LINUX_5_10_AMD64: Platform = {
  architecture: 'amd64',
  kernel: nodeKernel('bullseye', 'amd64'),
  programs: nodePrograms('amd64'),
  qemu: 'qemu-system-x86_64',
  machine: 'pc',
  cpu: 'kvm64',
  console: 'ttyS0',
  expected: { release: /^5\.10\..* x86_64$/, pageKiB: 4 },
}

/** Debian 13's kernel, with the processor and the page size of a Raspberry Pi 5. */
export const LINUX_6_12_ARM64: Platform = {
  architecture: 'arm64',
  kernel: nodeKernel('trixie', 'arm64-16k'),
  programs: nodePrograms('arm64'),
  qemu: 'qemu-system-aarch64',
  machine: 'virt',
  cpu: 'cortex-a76',
  console: 'ttyAMA0',
  expected: { release: /^6\.12\..* aarch64$/, pageKiB: 16 },
}
