/** `metallbctl diagnose` says why Pods do not work, from their status, events and logs. */
import { POD_FAULTS } from './catalogue.ts'
import { testFaults } from './diagnosis.ts'

testFaults(POD_FAULTS)
