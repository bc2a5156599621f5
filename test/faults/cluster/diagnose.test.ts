/** `metallbctl diagnose` names mistakes in the configuration and faults of the network. */
import { NETWORK_FAULTS } from './catalogue.ts'
import { testFaults } from './diagnosis.ts'

testFaults(NETWORK_FAULTS)
