/** What all virtual machines of the tests have in common. */

/**
 * QEMU emulates the processor. KVM is not used: inside some virtual machines /dev/kvm opens, but the guest hangs while
 * it boots.
 */
const EMULATION = ['-accel', 'tcg']
/** The console is on the standard input and output, and a panic of the kernel ends QEMU. */
const BARE_MACHINE = ['-nodefaults', '-no-reboot', '-display', 'none', '-serial', 'stdio']

export const KERNEL_PARAMETERS = [
  'loglevel=1 panic=-1',
  'mitigations=off apparmor=0 init_on_alloc=0 cryptomgr.notests', // these save time
  'no_timer_check tsc=reliable nowatchdog', // these checks fail on a busy host
].join(' ')

/** The command of a machine that ends with this process. An option with a list of values is repeated. */
export function qemuCommand(program: string, options: Readonly<Record<string, string | string[]>>): string[] {
  const args = Object.entries(options).flatMap(([name, values]) => [values].flat().flatMap(one => [`-${name}`, one]))
  return ['setpriv', '--pdeathsig=KILL', program, ...EMULATION, ...BARE_MACHINE, ...args]
}
