/** `metallbctl diagnose` says why Pods do not work, from their status, events and logs. */
import { METALLB_PODS, SERVICE_PODS } from '../faults/cluster/workloads.ts'
import { testFaults } from './diagnosis.ts'

testFaults([...SERVICE_PODS, ...METALLB_PODS])
