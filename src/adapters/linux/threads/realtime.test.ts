import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ERRNO } from '../ffi.ts'
import { whyNotRealtime } from './realtime.ts'

const all = {
  status: 'CapPrm:\t0\nCapEff:\t000001ffffffffff\nCapBnd:\t0\n',
  inUserNamespace: false,
}
const cases: [why: string, errorNumber: number, privileges: typeof all, message: RegExp][] = [
  [
    'without the capability',
    ERRNO.EPERM,
    { ...all, status: 'CapEff:\t0000000000002000\n' },
    /^CAP_SYS_NICE is missing$/,
  ],
  ['in a user namespace', ERRNO.EPERM, { ...all, inUserNamespace: true }, /user namespace/],
  ['in a cgroup without a budget', ERRNO.EPERM, all, /cpu\.rt_runtime_us/],
  ['where the system call is missing', ERRNO.ENOSYS, all, /ENOSYS/],
]
for (const [why, errorNumber, privileges, message] of cases)
  test(`real-time scheduling refused ${why}: the log names that`, () =>
    assert.match(whyNotRealtime(errorNumber, privileges), message))
